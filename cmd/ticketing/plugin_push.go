package main

import (
	"context"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
	"ticketing/plugins/authoring"
)

func (a *app) pluginPush() *cobra.Command {
	return a.pluginCommand("push NAME FILE|DIR",
		"Upload a WebAssembly module as a new plugin version; a directory is built first", between(2, 2),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			if err := authoring.CheckName(args[0]); err != nil {
				return err
			}
			module, err := a.loadModule(ctx, args[1])
			if err != nil {
				return a.toolError(err)
			}
			v, existed, err := api.Upload(ctx, args[0], module)
			if err != nil {
				return err
			}
			if !existed {
				a.printBuildWarnings(authoring.FieldWarnings(ctx, module))
			}
			if asJSON {
				return a.json(v)
			}
			return a.printUpload(&uploadResult{v, existed})
		})
}

// loadModule reads a module file, or builds a plugin's directory.
func (a *app) loadModule(ctx context.Context, path string) ([]byte, error) {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		built, err := authoring.Build(ctx, path)
		if err != nil {
			return nil, err
		}
		a.printBuildWarnings(built.Warnings)
		path = built.Path
	}
	return authoring.ReadModule(path)
}

// uploadResult is the server's response to an uploaded module.
type uploadResult struct {
	domain.PluginVersion
	existed bool // the server already had the module under this name
}

// printUpload prints the version. It returns an error if the server rejected the version.
func (a *app) printUpload(v *uploadResult) error {
	verb := "uploaded"
	if v.existed {
		verb = "the server already has"
	}
	state := string(v.State)
	if v.State == domain.VersionProbed {
		state = "ready to activate"
	}
	_, err := fmt.Fprintf(a.out, "%s %s %s, %d bytes, %s\n%s\n", verb, v.Name, v.Version, v.Size, state, v.Digest)
	if err != nil {
		return err
	}
	if own := v.Manifest.Name; own != "" && own != v.Name {
		fmt.Fprintf(a.out, "the manifest names the plugin %s, but it was uploaded as a version of %s\n",
			display.Printable(own), v.Name)
	}
	if err := a.printGaps(v.Gaps); err != nil {
		return err
	}
	if v.Reason != "" && v.State != domain.VersionRejected {
		fmt.Fprintln(a.out, v.Reason)
	}
	return v.rejection()
}

// rejection returns an error if the server rejected the version.
func (v *uploadResult) rejection() error {
	if v.State == domain.VersionRejected {
		return fmt.Errorf("%s %s was rejected: %s", v.Name, v.Version, v.Reason)
	}
	return nil
}
