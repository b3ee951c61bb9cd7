// Package installation tests the whole life of an installation by running the commands of the manual: the Debian
// package under a booted systemd, and the container image under Podman. Each test has its own network namespace.
//
// The tests are tagged chaos, and need root and the tools that .ci/installation/install installs. "make faults" runs
// them, and CI does not.
package installation
