namespace Broadsheet.Formats.Archives;

/// <summary>A buffer that moves through a file for a scanner. Control characters read as spaces.</summary>
internal sealed class FileWindow(ArchiveFile file, CancellationToken cancellation)
{
    private byte[] buffer = new byte[Archive.DetectionBytes];
    private long start;
    private int length;

    /// <summary>The units from a position on: at least <paramref name="count"/>, unless the file ends.</summary>
    public ReadOnlySpan<byte> Peek(long position, int count)
    {
        if (position < start || Math.Min(position + count, file.Length) > start + length)
            Load(position, count);
        return buffer.AsSpan(0, length)[(int)Math.Min(position - start, length)..];
    }

    /// <summary>The position of the next occurrence of a text; -1 if there is none.</summary>
    public long Find(ReadOnlySpan<byte> text, long position)
    {
        while (Peek(position, text.Length) is var units && units.Length >= text.Length)
        {
            if (units.IndexOf(text) is var found and >= 0)
                return position + found;
            position += units.Length - text.Length + 1;
        }
        return -1;
    }

    private void Load(long position, int count)
    {
        cancellation.ThrowIfCancellationRequested();
        if (count > buffer.Length)
            buffer = new byte[count];
        (start, length) = (position, file.ReadUnits(position, buffer));
        var rest = buffer.AsSpan(0, length);
        while (rest.IndexOfAnyInRange((byte)0, (byte)31) is var control and >= 0)
        {
            rest[control] = (byte)' ';
            rest = rest[control..];
        }
    }
}
