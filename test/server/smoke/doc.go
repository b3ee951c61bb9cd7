// Package smoke tests the product's main story on three real server processes: content passes the rules and human
// review, an operator swaps a plugin, and a leader is killed.
//
// The stories of single features are the tests named TestStory… in the other packages of test/server, where they share
// their set-up with the feature's other tests. make test runs all stories.
package smoke
