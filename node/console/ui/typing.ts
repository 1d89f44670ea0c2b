// Delays a search until the user has stopped typing.

/// How long a field must stay unchanged before the node searches for its text.
const typingPauseMs = 100;

/// Returns a function that runs `work` once its calls have paused.
export function afterTyping(work: () => void): () => void {
  let timer: ReturnType<typeof setTimeout>|undefined;
  return () => {
    clearTimeout(timer);
    timer = setTimeout(work, typingPauseMs);
  };
}
