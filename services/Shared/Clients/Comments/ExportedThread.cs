namespace Broadsheet.Clients.Comments;

/// <summary>The comments on an article, for the site's export.</summary>
/// <param name="IsOpen">Whether readers can write in it.</param>
/// <param name="Comments">Those that are published or wait for an editor, each reply after its parent.</param>
public sealed record ExportedThread(bool IsOpen, IReadOnlyList<ExportedComment> Comments)
{
    /// <summary>
    /// Audience's endpoint. It takes articles, and returns the threads of the first one or more, in their order.
    /// </summary>
    public const string Path = "/audience/comments/export";

    /// <summary>The thread of a site without Audience.</summary>
    public static ExportedThread None { get; } = new(IsOpen: false, []);
}
