# Tests of version 0.3.0 that are expected to fail. See docs/contributing/releasing.md.
