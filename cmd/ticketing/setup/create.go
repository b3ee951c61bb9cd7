package setup

import (
	"errors"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"

	"ticketing/config"
	"ticketing/node"
)

// create writes everything that the server needs to start, or nothing.
func (s *setup) create() error {
	// Writing takes a moment, and an interruption would leave half of it behind.
	ignored := make(chan os.Signal, 1)
	signal.Notify(ignored, os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer signal.Stop(ignored)

	files := &newFiles{service: s.target.Service}
	if err := s.writeAll(files); err != nil {
		return errors.Join(err, files.undo())
	}
	return nil
}

func (s *setup) writeAll(files *newFiles) error {
	hasStub, err := s.target.checkUnused() // again, because the dialog can take long
	if err != nil {
		return err
	}

	if err := files.mkdirForServer(s.target.Data); err != nil {
		return err
	}
	if _, err := files.mkdir(filepath.Dir(s.target.Config), 0o755); err != nil {
		return err
	}
	if s.https == httpsProxy {
		if err := s.writeProxyFiles(files); err != nil {
			return err
		}
	}
	if err := s.writeConfig(files, hasStub); err != nil {
		return err
	}
	if dir := s.backupDirectory(); dir != "" {
		if err := files.mkdirForServer(dir); err != nil {
			return err
		}
	}
	return s.createCluster(files)
}

func (s *setup) writeConfig(files *newFiles, hasStub bool) error {
	if hasStub {
		return files.extend(s.target.Config, []byte(s.configSections()), s.target.secretMode())
	}
	return files.write(s.target.Config, []byte(s.configHeader()+s.configSections()), s.target.secretMode())
}

// createCluster checks the written configuration as the server will read it, and initializes the data directory.
func (s *setup) createCluster(files *newFiles) error {
	cfg, err := config.Load(s.target.Config, nil, nil)
	if err != nil {
		return err
	}
	if err := node.Check(cfg); err != nil {
		return err
	}

	cfg.Log = "error"
	fatal := func(err error) { s.console.Fatal(errors.Join(err, files.undo())) }
	return files.populate(cfg.Data, func() error {
		_, err := node.InitCluster(cfg, "", s.console.Logger(cfg), fatal)
		return err
	})
}
