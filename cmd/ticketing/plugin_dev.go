package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"ticketing/cmd/ticketing/display"
	"ticketing/examples/data"
	"ticketing/plugins/abi"
	"ticketing/plugins/authoring"
	"ticketing/plugins/authoring/watch"
)

const (
	devPollInterval = 150 * time.Millisecond
	// defaultSamples is the built-in file that plugin dev evaluates if the plugin has no sample file.
	defaultSamples = "Youtube01-Psy.csv"
)

// devCommand is ticketing plugin dev.
type devCommand struct {
	*app
	dir, sampleFile, textColumn string
	verbose                     bool
	verdicts                    verdictHistory
}

func (a *app) pluginDev() *cobra.Command {
	d := &devCommand{app: a}
	c := &cobra.Command{
		Use:   "dev [DIR]",
		Args:  between(0, 1),
		Short: "Rebuild and test a plugin on every save, and show which verdicts changed",
	}
	f := c.Flags()
	f.StringVar(&d.sampleFile, "samples", "", "file with sample content: one text per line, CSV or JSON Lines "+
		"(default: samples.txt, samples.csv or samples.jsonl in DIR, or else built-in comments)")
	f.StringVar(&d.textColumn, "text", "", "column or property of the sample file that contains the text")
	f.BoolVarP(&d.verbose, "verbose", "v", false, "list every golden test and every changed verdict")
	c.RunE = func(c *cobra.Command, args []string) error {
		ctx, stop := signal.NotifyContext(c.Context(), os.Interrupt, syscall.SIGTERM)
		defer stop()
		context.AfterFunc(ctx, stop) // a second Ctrl-C ends the process at once
		d.dir = dirOf(args)
		return d.run(ctx, time.Tick(devPollInterval))
	}
	return c
}

// run builds the plugin now and after every change, until the context is canceled.
func (d *devCommand) run(ctx context.Context, ticks <-chan time.Time) error {
	if _, err := os.Stat(filepath.Join(d.dir, abi.ManifestFile)); err != nil {
		return fmt.Errorf("%s is not a plugin's directory: it has no %s; see ticketing plugin new", d.dir,
			abi.ManifestFile)
	}
	w := &watch.Watcher{Dir: d.dir}
	if d.sampleFile != "" {
		if _, err := os.Stat(d.sampleFile); err != nil {
			return fmt.Errorf("%s: %w", d.sampleFile, display.Cause(err))
		}
		w.Extra = []string{d.sampleFile}
	}
	for _, stream := range []io.Writer{d.out, d.err} { // output that is redirected into the directory is not a change
		if f, ok := unescaped(stream).(*os.File); ok {
			if info, err := f.Stat(); err == nil {
				w.Exclude = append(w.Exclude, info)
			}
		}
	}
	var changed []string
	err := w.Start()
	for err == nil {
		d.rebuild(ctx, changed)
		changed, err = w.Wait(ctx, ticks)
	}
	if ctx.Err() != nil {
		return nil
	}
	return err
}

// rebuild runs one round, and prints errors instead of returning them.
func (d *devCommand) rebuild(ctx context.Context, changed []string) {
	reason := "building " + d.dir
	if len(changed) > 1 {
		reason = fmt.Sprintf("%s and %s changed", changed[0], plural(len(changed)-1, "other file"))
	} else if len(changed) == 1 {
		reason = changed[0] + " changed"
	}
	fmt.Fprintf(d.out, "[%s] %s\n", time.Now().Format(time.TimeOnly), display.Printable(reason))
	source, samples, sampleErr := d.readSamples()
	preview, err := authoring.BuildPreview(ctx, d.dir, samples)
	if ctx.Err() != nil {
		return
	}
	d.printBuildWarnings(preview.Warnings)
	if err != nil {
		fmt.Fprint(unescaped(d.out), d.color(red, "build failed")+": ")
		fmt.Fprintln(d.out, err)
	} else {
		d.printGolden(&preview)
	}
	if sampleErr != nil {
		fmt.Fprintf(d.out, "%s: %s\n", display.Printable(source), display.OneLine(display.Cause(sampleErr)))
	} else if err == nil {
		d.printVerdicts(source, samples, &preview)
	}
	fmt.Fprint(d.out, "waiting for changes; press Ctrl-C to stop\n\n")
}

func (d *devCommand) printGolden(p *authoring.Preview) {
	fmt.Fprintf(d.out, "built %s, %d bytes\n", display.Printable(p.Path), p.Bytes)
	needsAttention := func(c authoring.Case) bool { return !c.Passed || len(c.Denied) > 0 }
	if d.verbose || len(p.Golden) == 0 || slices.ContainsFunc(p.Golden, needsAttention) {
		_ = d.printCases(p.Golden, d.verbose) // there is nowhere to report a failed write
		return
	}
	fmt.Fprintln(unescaped(d.out), d.color(green, plural(len(p.Golden), "golden test")+" passed"))
}

// readSamples returns the samples, and a description of their source. It looks for the file again on every call.
func (d *devCommand) readSamples() (source string, samples []authoring.Sample, err error) {
	source = d.sampleFile
	for _, extension := range strings.Fields("txt csv tsv jsonl json") {
		path := filepath.Join(d.dir, "samples."+extension)
		if _, err := os.Stat(path); source == "" && err == nil {
			source = path
		}
	}
	var f io.ReadCloser
	name := source
	column := d.textColumn
	if source == "" {
		source = "built-in comments (" + data.Credit + ")"
		name = defaultSamples
		column = ""
		f, err = data.Files.Open(name)
	} else {
		f, err = os.Open(name)
	}
	if err != nil {
		return source, nil, err
	}
	defer f.Close()
	samples, err = authoring.ReadSamples(f, name, column)
	return source, samples, err
}
