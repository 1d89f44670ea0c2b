// Defaults of network parameters that the genesis document may omit. A node serves only the parameters that are set.
// tests/browser/parameter_defaults.test.mjs compares these values with proto/genesis/parameter_defaults.h.
export const parameterDefaults = {
  objection_days: 10,
  tolerance_basis_points: 50,
};
