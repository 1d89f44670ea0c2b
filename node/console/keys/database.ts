// Runs transactions on the browser's IndexedDB.

function open(name: string, store: string): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open(name, 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore(store);
    opening.onsuccess = () => resolve(opening.result);
    opening.onerror = () => reject(opening.error);
  });
}

/// Runs one request on the only store of a database, which it creates if necessary. Resolves once a write is on the
/// disk. Throws if the storage is full or forbidden.
export async function inDatabase<T>(
    name: string, store: string, mode: IDBTransactionMode,
    work: (records: IDBObjectStore) => IDBRequest<T>): Promise<T> {
  const database = await open(name, store);
  return new Promise<T>((resolve, reject) => {
           const transaction = database.transaction(store, mode, {durability: 'strict'});
           const request = work(transaction.objectStore(store));
           // A write can still fail after its request has succeeded, for example if the disk is full.
           transaction.oncomplete = () => resolve(request.result);
           transaction.onabort = () => reject(transaction.error);
         })
      .finally(() => database.close());
}
