using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives.Comments;
using Broadsheet.Formats.Archives.Disqus;
using Broadsheet.Formats.Archives.Ghost;
using Broadsheet.Formats.Archives.WordPress;

namespace Broadsheet.Formats.Archives;

/// <summary>
/// The export of another system as a sequence of entries. Opening checks the whole file and notes where each entry
/// stands; an entry is converted when it is asked for. Several threads may read at once.
/// </summary>
public abstract partial class Archive
{
    /// <summary>Number of bytes at the start of a file that <see cref="Detect"/> needs.</summary>
    public const int DetectionBytes = 65_536;

    /// <summary>The custom field in which Broadsheet's own export lists each further URL of a post.</summary>
    public const string FormerUrlField = "_broadsheet_former_url";

    /// <summary>Stands for a site whose URL is unknown. RFC 6761 reserves the domain, so it leads nowhere.</summary>
    public static readonly Uri UnknownSite = new("https://old-site.invalid/");

    private protected Archive() { }

    public abstract ArchiveFormat Format { get; }

    public abstract ArchiveSite Site { get; }

    public abstract ArchiveCounts Counts { get; }

    /// <summary>Notes on the file as a whole, such as the number of menu entries that do not move.</summary>
    public abstract IReadOnlyList<ArchiveNote> Notes { get; }

    /// <summary>The format of the file that begins with these bytes; null if it is no export.</summary>
    public static ArchiveFormat? Detect(ReadOnlySpan<byte> start)
    {
        using var stream = new MemoryStream(start[..Math.Min(start.Length, DetectionBytes)].ToArray());
        return DetectText(new ArchiveFile(stream).ReadHead());
    }

    /// <summary>The media type of a file by its extension; null if it is unknown.</summary>
    public static string? GetMediaType(string url) => ArchiveUrl.GetMediaType(url);

    /// <summary>Checks and indexes a file. The problem of a truncated or malformed one names the line.</summary>
    /// <param name="stream">A seekable stream. It must stay open and unchanged while entries are read.</param>
    /// <param name="options">Facts that the export may lack.</param>
    /// <param name="cancellation">Ends the check.</param>
    public static Result<Archive> Open(
        Stream stream,
        ArchiveOptions? options = null,
        CancellationToken cancellation = default
    )
    {
        var file = new ArchiveFile(stream);
        options ??= new ArchiveOptions();
        try
        {
            return ExportDetector.DetectText(file.ReadHead()) switch
            {
                ArchiveFormat.WordPress => Result.Success<Archive>(new WordPressArchive(file, options, cancellation)),
                ArchiveFormat.Ghost => Result.Success<Archive>(new GhostArchive(file, options, cancellation)),
                ArchiveFormat.Disqus => Result.Success<Archive>(new DisqusArchive(file, cancellation)),
                _ => new Problem(
                    "The file is no export of WordPress (XML, from Tools > Export) or Ghost (JSON, from Settings > "
                        + "Import/Export). If it is compressed, unpack it first."
                ).WithCode("import.format"),
            };
        }
        catch (InvalidDataException damage)
        {
            return new Problem(damage.Message).WithCode("import.unreadable", ("reason", damage.Message));
        }
    }

    /// <summary>Reads an entry by its place, from 0. The same file always has the same order.</summary>
    public ArchiveEntry ReadEntry(int index)
    {
        var counts = Counts;
        ArgumentOutOfRangeException.ThrowIfNegative(index);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(index, counts.Total);
        var terms = counts.Categories + counts.Tags + counts.Authors;
        return index < terms ? ReadTerm(index)
            : index < terms + counts.Attachments ? ReadAttachment(index - terms)
            : ReadPost(index - terms - counts.Attachments);
    }

    /// <summary>Reads the entries from a place on. Those before it cost nothing.</summary>
    public IEnumerable<ArchiveEntry> ReadEntries(int start = 0) =>
        Enumerable.Range(start, Math.Max(0, Counts.Total - start)).Select(ReadEntry);

    /// <summary>Reads the comments, thread by thread. Nothing else decodes them.</summary>
    public virtual IEnumerable<ArchiveThread> ReadThreads() => [];

    /// <summary>
    /// The post or page at an absolute URL of the old site; null if there is none. It lacks the body, so its state
    /// ignores guards in the text.
    /// </summary>
    public abstract ArchivePost? FindPost(string url);

    /// <summary>Adds an attachment that another file of the same export had. No entry may be read meanwhile.</summary>
    public virtual void AddAttachment(long id, ArchiveAttachment attachment) { }

    /// <summary>URLs at which a file may be found, the best quality first. They include the given one.</summary>
    public abstract IReadOnlyList<string> ListSources(string mediaUrl);

    internal static ArchiveFormat? DetectText(ReadOnlySpan<char> text)
    {
        var head = text[..Math.Min(text.Length, DetectionBytes)];
        var first = head.IndexOfAny('<', '{');
        // Only a byte order mark or a Markdown fence may come before JSON.
        if (
            first >= 0
            && head[first] == '{'
            && head[..first].Trim().Length <= "\uFEFF```json".Length
            && GhostStart().IsMatch(head[first..])
        )
            return ArchiveFormat.Ghost;
        // A feed's article may quote an export, so only the head of the channel counts.
        var channel = head.IndexOf("<item") is var item and >= 0 ? head[..item] : head;
        return channel.Contains("<rss", StringComparison.Ordinal) && WxrVersion().IsMatch(channel)
            ? ArchiveFormat.WordPress
            : null;
    }

    private protected abstract ArchiveTerm ReadTerm(int place);

    private protected abstract ArchiveAttachment ReadAttachment(int place);

    /// <summary>Reads one of the pages and posts, pages first.</summary>
    private protected abstract ArchivePost ReadPost(int place, IEnumerable<string> harmlessNames);

    // The file is not kept, so the other outcome of a doubt is made now.
    private ArchivePost ReadPost(int place) =>
        ReadPost(place, []) is var post && post is { State: ArchiveState.Review, UnknownNames.Count: > 0 }
            ? post with
            {
                IfHarmless = ReadPost(place, post.UnknownNames.Select(unknown => unknown.Name)),
            }
            : post;

    [GeneratedRegex(@"<[\w-]{1,30}:wxr_version\s*>", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex WxrVersion();

    [GeneratedRegex(
        """\A\{\s*(?:"db"\s*:\s*\[\s*\{\s*)?(?:"meta"\s*:\s*\{[^{}]*"exported_on"|(?:"meta"\s*:\s*\{[^{}]*\}\s*,\s*)?"""
            + @"""data""\s*:\s*\{\s*""(?:posts|tags|users|settings|benefits|custom_theme_settings)""\s*:\s*\[)"
            + @"|\A\{\s*""db""\s*:\s*\[\s*\{\s*""(?:meta|data)""",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex GhostStart();
}
