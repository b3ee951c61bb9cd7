package accounts_test

import "ticketing/test/testutil/testserver"

func must[T any](v T, err error) T { return testserver.Must(v, err) }
