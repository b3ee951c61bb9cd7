package main

import (
	"errors"
	"io"
	"path"
	"time"

	"github.com/schollz/progressbar/v3"
	"github.com/spf13/cobra"

	"ticketing/domain"
	"ticketing/internal/pemfile"
	"ticketing/plugins/oci"
)

const registryHelp = `Registry credentials come from Docker's configuration and credential helpers: run docker login
or oras login first. The connection uses HTTPS, except for a loopback registry that has no TLS.`

// registryFlags are the options of commands that talk to an OCI registry.
type registryFlags struct {
	plainHTTP bool
	ca        string
	timeout   time.Duration
}

func (r *registryFlags) add(c *cobra.Command) {
	f := c.Flags()
	f.BoolVar(&r.plainHTTP, "plain-http", false, "connect to the registry without TLS")
	f.StringVar(&r.ca, "registry-ca", "", "PEM file with a CA certificate to trust for the registry")
	f.DurationVar(&r.timeout, "registry-timeout", oci.DefaultTimeout,
		"give up if the registry transfers no data for this long, or takes 20 times as long in total")
}

// registryClient returns a client that shows large transfers as a progress bar with the given label.
func (a *app) registryClient(r *registryFlags, label string) (_ *oci.Client, err error) {
	if r.timeout <= 0 || r.timeout > 24*time.Hour {
		return nil, errors.New("--registry-timeout must be a positive duration of at most 24h, such as 30s")
	}
	o := oci.Options{PlainHTTP: r.plainHTTP, Timeout: r.timeout}
	if _, ok := terminal(a.err); ok {
		o.Progress = func(total int64) io.WriteCloser {
			return progressbar.NewOptions64(total, progressbar.OptionSetWriter(unescaped(a.err)),
				progressbar.OptionSetDescription(label), progressbar.OptionShowBytes(true),
				progressbar.OptionShowCount(), progressbar.OptionClearOnFinish(),
				progressbar.OptionThrottle(100*time.Millisecond))
		}
	}
	if r.ca != "" {
		if o.CA, err = pemfile.Read(r.ca); err != nil {
			return nil, err
		}
	}
	return oci.NewClient(o)
}

// pluginName returns the first candidate that is a valid plugin name, or else the last part of the repository.
func pluginName(ref oci.Reference, candidates ...string) (string, error) {
	for _, name := range append(candidates, path.Base(ref.Repository)) {
		if domain.ValidPluginName(name) {
			return name, nil
		}
	}
	return "", errors.New("neither the module nor the repository has a valid plugin name; pass --name")
}
