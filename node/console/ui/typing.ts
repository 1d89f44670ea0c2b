// Delays a search until the user has stopped typing.

/// How long a field must stay unchanged before the node searches for its text.
const typingPauseMs = 100;

/// Returns a function that runs `work` once its calls have paused, with the arguments of the last call.
export function afterTyping<Values extends unknown[]>(work: (...values: Values) => void): (...values: Values) => void {
  let timer: ReturnType<typeof setTimeout>|undefined;
  return (...values) => {
    clearTimeout(timer);
    timer = setTimeout(() => work(...values), typingPauseMs);
  };
}
