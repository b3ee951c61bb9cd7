package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/schollz/progressbar/v3"
	"github.com/spf13/cobra"

	"ticketing/cmd/ticketing/setup"
	"ticketing/internal/models/localmodel"
)

func (a *app) modelDownload() *cobra.Command {
	var hub string
	c := &cobra.Command{
		Use:   "download DIR",
		Args:  between(1, 1),
		Short: "Download the multilingual model that runs inside the server (480 MB; 130 MB remain)",
		RunE: func(c *cobra.Command, args []string) error {
			dir := args[0]
			from := localmodel.Download{
				Hub:      cmp.Or(hub, os.Getenv("HF_ENDPOINT"), localmodel.DefaultHub),
				Token:    strings.TrimSpace(os.Getenv("HF_TOKEN")),
				Progress: a.downloadProgress,
				Waiting:  a.downloadWaits,
			}
			if err := errors.Join(localmodel.Install(c.Context(), dir, from), setup.GiveToService(dir)); err != nil {
				return err
			}
			_, err := fmt.Fprintf(a.out, "the model is ready; to use it: ticketing serve --models.local %s\n", dir)
			return err
		},
	}
	c.Flags().StringVar(&hub, "hub", "", "URL of a Hugging Face mirror; default: $HF_ENDPOINT, or "+localmodel.DefaultHub)
	return c
}

// downloadWaits prints why the download pauses. On a terminal, it first ends the line of the progress bar.
func (a *app) downloadWaits(message string) {
	if _, ok := terminal(a.err); ok {
		fmt.Fprintln(a.err)
	}
	fmt.Fprintln(a.err, message)
}

// downloadProgress draws a progress bar on a terminal, and otherwise prints one line.
func (a *app) downloadProgress(name string, size int64) io.Writer {
	if _, ok := terminal(a.err); !ok {
		fmt.Fprintf(a.err, "downloading %s (%d MB)\n", name, size/1e6)
		return io.Discard
	}
	return progressbar.NewOptions64(size, progressbar.OptionSetWriter(unescaped(a.err)),
		progressbar.OptionSetDescription(name), progressbar.OptionShowBytes(true), progressbar.OptionShowCount(),
		progressbar.OptionThrottle(100*time.Millisecond), progressbar.OptionOnCompletion(func() { fmt.Fprintln(a.err) }))
}
