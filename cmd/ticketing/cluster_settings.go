package main

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"ticketing/config"
	"ticketing/node"
	"ticketing/node/clusterconfig"
)

// settingsNotes tell the operator what a generated config has inherited, and what is left to do.
type settingsNotes struct {
	source string // of the inherited settings
	copied []string
	lines  []string
}

func (n *settingsNotes) add(format string, args ...any) {
	n.lines = append(n.lines, fmt.Sprintf(format, args...))
}

// printNotes writes to standard error, because standard output may have the config.
func (a *app) printNotes(n *settingsNotes) {
	for _, line := range n.lines {
		fmt.Fprintln(a.err, line)
	}
}

// explain adds the inherited settings to a validation error, which may be about one that the operator has not passed.
func (n *settingsNotes) explain(err error) error {
	isNamed := func(key string) bool { return strings.Contains(err.Error(), key) }
	if !slices.ContainsFunc(n.copied, isNamed) {
		return err
	}
	return fmt.Errorf("%w (flags and --config override the settings from %s: %s)", err, n.source,
		strings.Join(n.copied, ", "))
}

func (n *settingsNotes) addInheritance(source string, in clusterconfig.Inheritance) {
	n.source = source
	n.copied = in.Copied
	if len(in.Copied) > 0 {
		n.add("copied from %s: %s", source, strings.Join(in.Copied, ", "))
	}
	if len(in.LeftOut) > 0 {
		n.add("left out: %s; pass this machine's values as flags or with --config, or add them to the new config",
			strings.Join(in.LeftOut, ", "))
	}
	if slices.Contains(in.LeftOut, "tls.cert") || slices.Contains(in.LeftOut, "acme.hosts") {
		n.add("warning: without tls.cert and tls.key, this node uses a self-signed certificate")
	}
}

// inheritFromTemplate gives a new node the settings of the first node.
func (n *settingsNotes) inheritFromTemplate(d *clusterconfig.Draft, ca *clusterconfig.Authority, dir string) error {
	path, template, err := ca.Template(dir)
	if err != nil {
		return err
	}
	if path == "" {
		n.add("warning: %s has no valid config of a node, so this node inherits no settings; copy a node's current "+
			"config there, or pass the cluster's settings with --config", dir)
		return nil
	}

	n.addInheritance(path, d.Inherit(template))
	if keys := clusterconfig.Fingerprints(d.Config).Differences(clusterconfig.Fingerprints(template)); len(keys) > 0 {
		n.add("warning: this node differs from %s in %s, which must be equal on all nodes", path,
			strings.Join(keys, ", "))
	}
	return nil
}

// inheritFromRunningNode adds the settings that a standalone node has got from flags, variables or a file that the
// caller has not passed again. If the caller has a file, that alone describes the machine.
func (n *settingsNotes) inheritFromRunningNode(ctx context.Context, d *clusterconfig.Draft, hasFile bool) {
	running, err := node.ConfigHere(ctx, d.Data)
	if err != nil {
		n.add("warning: cannot read the node's current settings (%v); check that the new config has those that you "+
			"give the node as flags, as variables or in another file, such as smtp.url and backup.to", err)
		return
	}

	running.Data = config.Default().Data // the draft has the directory already
	if hasFile {
		n.addInheritance("the running node", d.Inherit(running))
	} else {
		n.addInheritance("the running node", d.InheritAll(running))
	}
}

// addRequirements lists the settings that need more than a value to work in a cluster.
func (n *settingsNotes) addRequirements(cfg config.Config) {
	if cfg.OperatorEmail != "" {
		n.add("left out: operator.email, operator.password; if the site has no operator yet, start a node with " +
			"TICKETING_OPERATOR_EMAIL and TICKETING_OPERATOR_PASSWORD")
	}
	if cfg.SMTPFrom != "" && cfg.SMTPURL == "" {
		n.add("warning: smtp.url is not set, so email is off; add it to the config of every node, or set " +
			"TICKETING_SMTP_URL there")
	}
	if _, _, inBucket := config.SplitBucketURL(cfg.BackupTo); cfg.BackupTo != "" && !inBucket {
		n.add("warning: backup.to is a directory, and any node may make the next backup on its own machine; mount a "+
			"shared directory at %s on every node, or use s3://BUCKET/PATH", cfg.BackupTo)
	}
	if len(cfg.ACMEHosts) > 0 {
		n.add("warning: acme.hosts does not work behind a load balancer; use tls.cert and tls.key on every node")
	}

	needsFile := func(key, path string) {
		if path != "" {
			n.add("copy %s (%s) to every node's machine, or the node will not start", path, key)
		}
	}
	needsFile("smtp.ca", cfg.SMTPCA)
	needsFile("models.local", cfg.ModelsLocal)
	for _, p := range cfg.OIDCProviders {
		needsFile("oidc.providers", p.SecretFile)
	}
}

// checkImages refuses a conversion after which only the first node could read the site's images.
func (n *settingsNotes) checkImages(cfg config.Config) error {
	found, err := node.HasLocalImages(cfg.Data)
	switch {
	case err != nil:
		return fmt.Errorf("cannot look for images in the data directory: %w", err)
	case found && cfg.S3Bucket == "":
		return fmt.Errorf("%s contains images, which other nodes could not read; create an S3-compatible bucket, add "+
			"s3.endpoint, s3.bucket, s3.access_key and s3.secret_key to the node's settings, and repeat this command; "+
			"the node then moves the images at its next start", cfg.Data)
	case found:
		n.add("the node moves its images to the bucket at its next start; wait for that with ticketing cluster " +
			"status --wait before you add another node")
	case cfg.S3Bucket == "":
		n.add("warning: s3.bucket is not set, so the cluster will refuse image uploads; to keep them, give every " +
			"node the s3 settings")
	}
	return nil
}
