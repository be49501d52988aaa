using System.Text;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>
/// Finds the children of an export's channel. An XML parser would refuse what WordPress really writes, and could not
/// return to an item later.
/// </summary>
internal static class WxrScanner
{
    private const int MaxTagStart = 100;

    public static IEnumerable<FileRange> Scan(ArchiveFile file, CancellationToken cancellation)
    {
        var window = new FileWindow(file, cancellation);
        var (isInChannel, isComplete) = (false, false);
        (string Name, long Start)? open = null;
        // PHP may write warnings, with tags of their own, before and after the document.
        for (var at = Math.Max(0, window.Find("<rss"u8, 0)); (at = window.Find("<"u8, at)) >= 0; )
        {
            var start = at;
            (var name, at) = ReadMarkup(window, start);
            if (at < 0)
                break;
            if (name is null)
                continue;
            if (open is var (openName, openStart))
            {
                if (name is "item" or "/channel")
                    throw file.DescribeFault(openStart, "the element that begins here is not closed");
                if (name[0] == '/' && name.AsSpan(1).SequenceEqual(openName))
                {
                    open = null;
                    yield return file.ToRange(openStart, at);
                }
            }
            else if (name is "channel" or "/channel" or "rss")
                (isInChannel, isComplete) = (name == "channel", false);
            else if (name == "/rss")
                isComplete = !isInChannel;
            else if (name == "/item" || (name == "item" && !isInChannel))
                throw file.DescribeFault(start, "this tag of an item is out of place");
            else if (isInChannel && name[0] != '/' && name is not ("br" or "hr"))
                open = (name, start);
        }
        if (!isComplete || isInChannel)
            throw file.DescribeTruncation();
    }

    /// <summary>
    /// The name of a start tag, or a slash and the name of an end tag; null for other markup. End is -1 if it has none.
    /// </summary>
    public static (string? Name, long End) ReadMarkup(FileWindow window, long start)
    {
        var units = window.Peek(start, MaxTagStart);
        if (units.StartsWith("<![CDATA["u8))
            return (null, FindEnd(window, "]]>"u8, start));
        if (units.StartsWith("<!--"u8))
            return (null, FindEnd(window, "-->"u8, start));
        if (units is not [_, var first, ..] || !(char.IsAsciiLetter((char)first) || first == '/'))
            return (null, start + 1);
        var length = units[2..Math.Min(units.Length, MaxTagStart)].IndexOfAny(" />"u8);
        if (length < 0)
            return (null, start + 1);
        var name = Encoding.ASCII.GetString(units.Slice(1, length + 1));
        var end = FindEnd(window, ">"u8, start);
        return (end < 0 || window.Peek(end - 2, 1)[0] == '/' ? null : name, end);
    }

    private static long FindEnd(FileWindow window, ReadOnlySpan<byte> mark, long start) =>
        window.Find(mark, start) is var found and >= 0 ? found + mark.Length : -1;
}
