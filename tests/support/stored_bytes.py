"""Finds a text in a folder's files, also where RocksDB has compressed it. Table files are decoded block by
block, so overwritten and deleted values are seen too, which RocksDB's own readers hide."""
import ctypes
from pathlib import Path

TABLE_MAGIC = (0x88E241B785F4CFF7).to_bytes(8, "little")
FOOTER_BYTES = 53
SNAPPY, LZ4, LZ4HC, ZSTD = 1, 4, 5, 7


def varints(data, at, count):
    """@return `count` numbers, then the position after them."""
    numbers = []
    for _ in range(count):
        number = shift = 0
        while True:
            number |= (data[at] & 0x7F) << shift
            shift, at = shift + 7, at + 1
            if data[at - 1] < 0x80:
                break
        numbers.append(number)
    return *numbers, at


def block(table, offset, size):
    data, kind = table[offset:offset + size], table[offset + size]
    if kind == 0:
        return data
    length, at = varints(data, 0, 1)
    out, packed, size_t = ctypes.create_string_buffer(length), data[at:], ctypes.c_size_t
    if kind == ZSTD:
        got = ctypes.CDLL("libzstd.so.1").ZSTD_decompress(out, size_t(length), packed, size_t(len(packed)))
    elif kind in (LZ4, LZ4HC):
        got = ctypes.CDLL("liblz4.so.1").LZ4_decompress_safe(packed, out, len(packed), length)
    else:
        assert kind == SNAPPY, f"unknown compression {kind}"
        failed = ctypes.CDLL("libsnappy.so.1").snappy_uncompress(data, size_t(len(data)), out,
                                                                 ctypes.byref(size_t(length)))
        got = -1 if failed else length
    assert got == length, "a block cannot be decompressed"
    return out.raw


def entries_end(data):
    return len(data) - 4 - 4 * (int.from_bytes(data[-4:], "little") & 0x7FFFFFFF)


def data_blocks(table):
    *_, offset, size, _ = varints(table, len(table) - FOOTER_BYTES + 1, 4)
    index, at = block(table, offset, size), 0
    while at < entries_end(index):
        shared, key_bytes, at = varints(index, at, 2)
        assert shared == 0, "the index is delta-encoded"
        offset, size, at = varints(index, at + key_bytes, 2)
        yield block(table, offset, size)


def decoded(table):
    """Every key and value. A key shares its beginning with the one before, so it is rebuilt."""
    parts = []
    for data in data_blocks(table):
        key, at = b"", 0
        while at < entries_end(data):
            shared, key_bytes, value_bytes, at = varints(data, at, 3)
            key = key[:shared] + data[at:at + key_bytes]
            at += key_bytes + value_bytes
            parts += [key, data[at - value_bytes:at]]
    return b"\0".join(parts)


def files_with(folder, *texts):
    """The files below `folder` that hold one of the ASCII `texts`, in any case, relative to it."""
    found = []
    for path in sorted(Path(folder).rglob("*")):
        try:
            data = path.read_bytes() if path.is_file() and path.name != "reserve" else b""
        except FileNotFoundError:  # a running node has deleted it
            continue
        if path.suffix == ".sst" and data.endswith(TABLE_MAGIC):
            data += decoded(data)
        data = data.lower()
        if any(text.lower().encode() in data for text in texts):
            found.append(str(path.relative_to(folder)))
    return found
