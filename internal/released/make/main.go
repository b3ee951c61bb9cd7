// Command make lets a released program make the data directories in testdata, and writes down what it answers about them:
//
//	go run ./internal/released/make PROGRAM alone|cluster FILE.tar.zst
//
// Make them of the release that is to stay readable, and never of today's program.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"ticketing/internal/released"
)

func main() {
	if len(os.Args) != 4 || os.Args[2] != "alone" && os.Args[2] != "cluster" {
		fmt.Fprintln(os.Stderr, "usage: make PROGRAM alone|cluster FILE.tar.zst")
		os.Exit(2)
	}
	if err := run(os.Args[1], os.Args[2] == "cluster", os.Args[3]); err != nil {
		fmt.Fprintln(os.Stderr, "make:", err)
		os.Exit(1)
	}
}

func run(program string, cluster bool, file string) (err error) {
	program, err = filepath.Abs(program)
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "released-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	s := &servers{program: program, dir: dir, nodes: []string{"n1"}}
	if cluster {
		s.nodes = []string{"n1", "n2", "n3"}
	}
	if err := s.prepare(cluster); err != nil {
		return err
	}
	t := &town{base: s.base(), ids: map[string][]string{}}
	if err := s.during(t.live); err != nil {
		return err
	}
	var r released.Record
	if err := s.during(func() { r = t.record() }); err != nil { // after another start: what was in memory only is no promise
		return err
	}
	for _, node := range s.nodes { // every node creates its machine code and its admin socket again
		for _, name := range []string{"compiled", "status.sock"} {
			if err := os.RemoveAll(filepath.Join(dir, node, name)); err != nil {
				return err
			}
		}
	}
	r.At = time.Now().UTC().Truncate(time.Second)
	text, err := json.MarshalIndent(r, "", " ")
	return errors.Join(err, os.WriteFile(filepath.Join(dir, released.RecordFile), append(text, '\n'), 0o600), released.Pack(dir, file))
}
