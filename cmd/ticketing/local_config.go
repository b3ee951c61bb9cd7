package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/spf13/pflag"

	"ticketing/cmd/ticketing/setup"
	"ticketing/config"
	"ticketing/node"
)

// A configSource says where a command reads the settings of a server on this machine.
type configSource struct {
	file    string
	environ []string
	service bool // these are the system service's settings
}

func (s configSource) load(flags *pflag.FlagSet) (config.Config, error) {
	return config.Load(s.file, s.environ, flags)
}

func (s configSource) read(flags *pflag.FlagSet) (config.Config, error) {
	return config.Read(s.file, s.environ, flags)
}

// serviceSource has the system service's file and variables. The caller's own variables override them.
func serviceSource() configSource {
	return configSource{setup.ServiceConfig, append(setup.ServiceEnvironment(), os.Environ()...), true}
}

// findConfig returns the system service's settings, unless the caller names another file or data directory, or cannot
// read them. file is the value of --config, and flags may be nil.
func (a *app) findConfig(file string, flags *pflag.FlagSet) configSource {
	source := a.chooseConfig(file, flags)
	if source.service {
		for _, warning := range setup.ServiceWarnings() {
			fmt.Fprintln(a.err, "warning:", warning)
		}
	}
	return source
}

func (a *app) chooseConfig(file string, flags *pflag.FlagSet) configSource {
	own := configSource{file: file, environ: os.Environ()}
	if sameFile(file, setup.ServiceConfig) {
		return serviceSource()
	}
	_, err := os.Stat(setup.ServiceConfig)
	data, named := namedData(flags)
	if file == "" && !named && errors.Is(err, fs.ErrPermission) {
		fmt.Fprintf(a.err, "warning: %s is not read; for the system service, use sudo\n", setup.ServiceConfig)
	}
	if file != "" || err != nil {
		return own
	}

	service := serviceSource()
	installed, err := config.Load(service.file, setup.ServiceEnvironment(), nil)
	switch {
	case named && err != nil: // a mistake in the file must not prevent a repair
		if sameFile(data, setup.ServiceData) {
			fmt.Fprintf(a.err, "warning: %s is not used: %v\n", service.file, err)
		}
		return own
	case named && !sameFile(data, installed.Data):
		return own
	case named || err != nil || !hasSite(config.Default().Data) || sameFile(config.Default().Data, installed.Data):
		return service
	case !hasSite(installed.Data): // the package was installed only for its binary
		return own
	}
	fmt.Fprintf(a.err, "warning: using the system service in %s; for the site in this directory, pass --data %s\n",
		installed.Data, config.Default().Data)
	return service
}

// namedData returns the data directory from --data or the environment.
func namedData(flags *pflag.FlagSet) (dir string, named bool) {
	if flags != nil && flags.Changed("data") {
		return flags.Lookup("data").Value.String(), true
	}
	return os.LookupEnv("TICKETING_DATA")
}

func hasSite(data string) bool {
	cfg := config.Default()
	cfg.Data = data
	return node.Uninitialized(cfg) == nil
}

// sameFile reports whether two paths lead to the same place, which need not exist.
func sameFile(a, b string) bool {
	infoA, errA := os.Stat(a)
	infoB, errB := os.Stat(b)
	if errA == nil && errB == nil {
		return os.SameFile(infoA, infoB)
	}
	return filepath.Clean(a) == filepath.Clean(b)
}

// localServerConfig reads the settings of the running server that the flags name, or else those of the system service.
// The error is [fs.ErrPermission] if those need sudo.
func localServerConfig(file string, flags *pflag.FlagSet) (config.Config, error) {
	source := configSource{file: file, environ: os.Environ()}
	_, err := os.Stat(setup.ServiceConfig)
	if _, named := namedData(flags); file == "" && !named && !errors.Is(err, fs.ErrNotExist) {
		source = serviceSource()
	}
	return source.read(flags)
}
