package os

import (
	"errors"
	"strconv"
	"strings"
)

func random() int

// withTempName calls create with new names, until one of them isn't taken.
func withTempName(op, dir, pattern string, create func(name string) error) (string, error) {
	if strings.Contains(pattern, "/") {
		return "", &PathError{op, pattern, errors.New("pattern contains path separator")}
	}
	if dir == "" {
		dir = TempDir()
	}
	before, after := pattern, ""
	if star := strings.LastIndex(pattern, "*"); star >= 0 {
		before, after = pattern[:star], pattern[star+1:]
	}
	for {
		name := strings.TrimSuffix(dir, "/") + "/" + before + strconv.Itoa(random()) + after
		if err := create(name); err == nil {
			return name, nil
		} else if !IsExist(err) {
			return "", err
		}
	}
}

func CreateTemp(dir, pattern string) (file *File, err error) {
	_, err = withTempName("createtemp", dir, pattern, func(name string) (err error) {
		file, err = OpenFile(name, O_RDWR|O_CREATE|O_EXCL, 0600)
		return err
	})
	return file, err
}

func MkdirTemp(dir, pattern string) (string, error) {
	return withTempName("mkdirtemp", dir, pattern, func(name string) error { return Mkdir(name, 0700) })
}

func (f *File) Chmod(mode FileMode) error { return Chmod(f.name, mode) }
