// Entry point of the standalone verifier.
export {};
