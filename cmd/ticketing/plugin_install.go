package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
	"ticketing/plugins/authoring"
	"ticketing/plugins/oci"
)

// installCommand is ticketing plugin install.
type installCommand struct {
	*app
	registry                    registryFlags
	name                        string
	yes, dryRun, signed, asJSON bool
}

func (a *app) pluginInstall() *cobra.Command {
	in := &installCommand{app: a}
	c := a.pluginCommand("install oci://REGISTRY/REPOSITORY[:TAG][@DIGEST]",
		"Install a plugin version from an OCI registry", between(1, 1),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			in.asJSON = asJSON
			return in.run(ctx, api, args[0])
		})
	c.Long = `Install a plugin version from an OCI registry. The command verifies the download, shows what the
plugin requests, asks for confirmation, and uploads the module like plugin push. It does not activate the version.

` + registryHelp
	c.Example = "  ticketing plugin install oci://ghcr.io/acme/my-rule:0.1.0"
	in.registry.add(c)
	f := c.Flags()
	f.StringVar(&in.name, "name", "", "install under this plugin name (default: the name it was published with)")
	f.BoolVarP(&in.yes, "yes", "y", false, "do not ask for confirmation; required without a terminal")
	f.BoolVar(&in.dryRun, "dry-run", false, "download, verify and describe the plugin, but do not install it")
	f.BoolVar(&in.signed, "signed", false, "install only if a key that the server trusts has signed the plugin")
	return c
}

func (in *installCommand) run(ctx context.Context, api *client.Client, source string) error {
	plan, err := in.prepare(ctx, api, source)
	if err != nil {
		return err
	}
	view := in.app
	if in.asJSON { // keep standard output for the JSON
		view = &app{in: in.in, out: in.err, err: in.err}
	}
	if err := view.printInstallPlan(plan); err != nil {
		return err
	}
	switch {
	case in.signed && len(plan.trustedSignatures()) == 0:
		return errors.New("not installed: --signed requires a valid signature by a trusted key; " +
			"see ticketing plugin signing-key add")
	case in.dryRun && in.asJSON:
		return in.json(plan)
	case in.dryRun:
		return nil
	case !in.yes && !plan.AlreadyInstalled:
		if _, ok := terminal(in.in); !ok {
			return errors.New("not installed: there is no terminal to confirm on; pass --yes to install the plugin")
		}
		if !confirm(in.in, view.out, "Install "+plan.Name+"?") {
			return errors.New("not installed")
		}
	}
	return in.apply(ctx, api, plan)
}

// prepare downloads the artifact and compares it with the server's state. It changes nothing.
func (in *installCommand) prepare(ctx context.Context, api *client.Client, source string) (*installPlan, error) {
	ref, err := oci.ParseReference(source)
	if err != nil {
		return nil, err
	}
	if err := authoring.CheckName(in.name); in.name != "" && err != nil {
		return nil, err
	}
	registry, err := in.registryClient(&in.registry, "downloading")
	if err != nil {
		return nil, err
	}
	defer registry.Close()
	versions, err := api.Plugins(ctx)
	if err != nil {
		return nil, err
	}
	trusted, err := api.Signers(ctx)
	if err != nil {
		return nil, err
	}
	artifact, pinned, err := registry.Pull(ctx, ref)
	if err != nil {
		return nil, err
	}
	plan, err := newInstallPlan(&artifact, pinned, in.name)
	if err != nil {
		return nil, err
	}
	plan.compareWith(versions)
	return plan, plan.checkSignatures(&artifact, trusted)
}

// apply uploads the module and attaches its signatures. Both steps are idempotent.
func (in *installCommand) apply(ctx context.Context, api *client.Client, plan *installPlan) (err error) {
	var v uploadResult
	if v.PluginVersion, v.existed, err = api.Upload(ctx, plan.Name, plan.module); err != nil {
		return err
	}
	for _, s := range plan.trustedSignatures() {
		if v.PluginVersion, err = api.Sign(ctx, plan.Name, plan.Digest, s.Key, s.Sig); err != nil {
			return errPartly(fmt.Sprintf("%s was uploaded, but its signature was not attached (%s); "+
				"run the command again", plan.Name, display.OneLine(err)))
		}
	}
	if in.asJSON {
		plan.Installed = &v.PluginVersion
		return errors.Join(in.json(plan), v.rejection())
	}
	if err := in.printUpload(&v); err != nil || v.State != domain.VersionProbed {
		return err
	}
	_, err = fmt.Fprintf(in.out, "\nNext: ticketing plugin shadow %s %s, or ticketing plugin activate %[1]s %[2]s\n",
		v.Name, v.Version)
	return err
}

// confirm asks a question whose default answer is no.
func confirm(in io.Reader, out io.Writer, question string) bool {
	fmt.Fprint(out, question+" [y/N] ")
	line, err := bufio.NewReader(in).ReadString('\n')
	if err != nil {
		fmt.Fprintln(out)
		return false
	}
	answer := strings.ToLower(strings.TrimSpace(line))
	return answer == "y" || answer == "yes"
}
