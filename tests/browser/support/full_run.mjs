// The repetitions that only `.ci/run full` makes, as in tests/world/full_run.h.

/// The console's languages. The regular run has English, and Arabic for the layout from right to left.
export const languages = process.env.KIMBERLITE_FULL ? ['en', 'fr', 'pt', 'ru', 'ar', 'zh'] : ['en', 'ar'];
