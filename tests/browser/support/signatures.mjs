// Reads the signatures that the console keeps until their outcome is known.

/// Returns the stored bytes of each signature, as text.
export function storedSignatures(browser) {
  return browser.run(async () => {
    const resultOf = (request) => new Promise((resolve) => request.onsuccess = () => resolve(request.result));
    const database = await resultOf(indexedDB.open('kimberlite-signatures'));
    const all = await resultOf(database.transaction('signatures').objectStore('signatures').getAll());
    database.close();
    return all.map((stored) => JSON.stringify(stored) + new TextDecoder('latin1').decode(stored.box.content));
  });
}
