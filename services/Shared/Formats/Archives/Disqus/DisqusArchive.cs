using Broadsheet.Contracts;
using Broadsheet.Formats.Archives.Comments;
using Broadsheet.Formats.Archives.WordPress;
using Broadsheet.Text;

namespace Broadsheet.Formats.Archives.Disqus;

/// <summary>
/// An export of Disqus, which has threads but no entries. Disqus calls a comment a post. Only the places of threads
/// and posts stay in memory. They are joined by <c>dsq:id</c>, because <c>id</c> may be empty.
/// </summary>
internal sealed class DisqusArchive : Archive
{
    private const int MaxIdLength = 100;
    private const int MaxTitleLength = 200;

    private readonly WxrParser parser;
    private readonly OrderedDictionary<string, FileRange> threads = [];
    private readonly Dictionary<string, List<FileRange>> postsByThread = [];

    public DisqusArchive(ArchiveFile file, CancellationToken cancellation)
    {
        parser = new WxrParser(file);
        foreach (var range in DisqusScanner.Scan(file, cancellation))
        {
            var element = Read(range);
            if (element.Name == "thread")
                threads.TryAdd(FindId(element) ?? $"at-{range.Start}", range);
            else
                AddPost(FindId(FindChild(element, "thread")) ?? "", range);
        }
    }

    public override ArchiveFormat Format => ArchiveFormat.Disqus;

    public override ArchiveSite Site { get; } = new();

    public override ArchiveCounts Counts { get; } = new(0, 0, 0, 0, 0, 0);

    public override IReadOnlyList<ArchiveNote> Notes => [];

    public override ArchivePost? FindPost(string url) => null;

    public override IReadOnlyList<string> ListSources(string mediaUrl) => [mediaUrl];

    public override IEnumerable<ArchiveThread> ReadThreads() =>
        threads.Keys.Union(postsByThread.Keys).Select(ReadThread);

    private protected override ArchiveTerm ReadTerm(int place) => throw new NotSupportedException();

    private protected override ArchiveAttachment ReadAttachment(int place) => throw new NotSupportedException();

    private protected override ArchivePost ReadPost(int place, IEnumerable<string> harmlessNames) =>
        throw new NotSupportedException();

    private void AddPost(string threadId, FileRange range)
    {
        if (!postsByThread.TryGetValue(threadId, out var posts))
            postsByThread[threadId] = posts = [];
        posts.Add(range);
    }

    private ArchiveThread ReadThread(string id)
    {
        // An export can have posts of a thread that it lacks.
        var element = threads.TryGetValue(id, out var range) ? Read(range) : null;
        var thread = new ArchiveThread
        {
            Id = id,
            Forum = PlainText.ToLine(element?.Find("forum"), MaxIdLength),
            Url = WebAddress.Resolve(element?.Find("link")),
            PostGuid = FindGuid(element?.Find("id")),
            Title = element is null ? $"Thread {id}" : PlainText.ToLine(element.FindLine("title"), MaxTitleLength),
            Created = FindTime(element),
            IsClosed = IsSet(element, "isClosed"),
        };
        var isDeleted = IsSet(element, "isDeleted");
        return ThreadFlattener.Fill(thread, postsByThread.GetValueOrDefault(id, []), post =>
            ReadComment(Read(post), thread, isDeleted)
        );
    }

    private WrittenComment ReadComment(WxrElement post, ArchiveThread thread, bool isThreadDeleted)
    {
        var author = FindChild(post, "author") is { } found ? parser.Expand(found) : null;
        var comment = new ArchiveComment(
            FindId(post) ?? "",
            CommentHtml.ToName(author?.Find("name") ?? author?.Find("username")),
            CommentHtml.ToText(post.Find("message"), thread.Url),
            FindTime(post) ?? thread.Created ?? DateTimeOffset.UnixEpoch
        )
        {
            Email = author?.Find("email"),
            IsHeld = post.Find("isApproved") is not null && !IsSet(post, "isApproved"),
        };
        var skipKind = isThreadDeleted || IsSet(post, "isDeleted") ? SkippedComment.Deleted : null;
        return new(comment, FindId(FindChild(post, "parent")), IsSet(post, "isSpam") ? SkippedComment.Spam : skipKind);
    }

    private WxrElement Read(FileRange range) => parser.Expand(parser.Parse(range));

    private static WxrElement? FindChild(WxrElement element, string name) =>
        element.Children.FirstOrDefault(child => child.Name == name);

    private static string? FindId(WxrElement? element) =>
        PlainText.ToLine(element?.FindAttribute("dsq:id"), MaxIdLength);

    // The plugin for WordPress writes the number of a post and its guid.
    private static string? FindGuid(string? identifier) =>
        identifier?.Split(' ') is [var number, var guid] && number.All(char.IsAsciiDigit) ? guid : null;

    private static DateTimeOffset? FindTime(WxrElement? element) =>
        element?.FindTime("createdAt") is { } utc ? new DateTimeOffset(utc, TimeSpan.Zero) : null;

    private static bool IsSet(WxrElement? element, string name) =>
        element?.Find(name)?.ToLowerInvariant() is "true" or "1";
}
