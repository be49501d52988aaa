using Broadsheet.Formats.Archives.WordPress;

namespace Broadsheet.Formats.Archives.Disqus;

/// <summary>Finds the threads and posts of an export. An XML parser would fail at a stray character.</summary>
internal static class DisqusScanner
{
    public static IEnumerable<FileRange> Scan(ArchiveFile file, CancellationToken cancellation)
    {
        var window = new FileWindow(file, cancellation);
        var isComplete = false;
        (string Name, long Start)? open = null;
        var at = Math.Max(0, window.Find("<disqus"u8, 0));
        for (var start = at; start >= 0; start = window.Find("<"u8, at))
        {
            (var name, at) = WxrScanner.ReadMarkup(window, start);
            if (at < 0)
                break;
            if (open is var (openName, openStart))
            {
                if (name is "post" or "/disqus")
                    throw file.DescribeFault(openStart, "the element that begins here is not closed");
                if (name != "/" + openName)
                    continue;
                open = null;
                yield return file.ToRange(openStart, at);
            }
            else if (name is "thread" or "post")
                open = (name, start);
            else if (name is "disqus" or "/disqus")
                isComplete = name == "/disqus";
        }
        if (!isComplete || open is not null)
            throw file.DescribeTruncation();
    }
}
