package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// ErrCannotSync says that this machine cannot run NATS with every write synced.
var ErrCannotSync = errors.New("the file system cannot force synchronous writes")

// MakeSyncedFolder creates a folder in which every write reaches the disk before it returns. It relies on the
// attribute S, which ext4 and XFS pass on to new files and folders, and checks that this happens.
func MakeSyncedFolder(path string) error {
	if err := os.Mkdir(path, 0700); err != nil {
		return err
	}
	if output, err := exec.Command("chattr", "+S", path).CombinedOutput(); err != nil {
		return fmt.Errorf("%w: chattr +S: %v: %s", ErrCannotSync, err, strings.TrimSpace(string(output)))
	}
	probe := filepath.Join(path, "probe", "file")
	defer os.RemoveAll(filepath.Dir(probe))
	if err := os.Mkdir(filepath.Dir(probe), 0700); err != nil {
		return err
	}
	if err := os.WriteFile(probe, nil, 0600); err != nil {
		return err
	}
	output, err := exec.Command("lsattr", probe).Output()
	if attributes, _, _ := strings.Cut(string(output), " "); err != nil || !strings.Contains(attributes, "S") {
		return fmt.Errorf("%w: new files do not inherit the attribute S", ErrCannotSync)
	}
	return nil
}
