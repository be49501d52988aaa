using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>A line of an import's report.</summary>
/// <param name="Kind">
/// <c>exposed</c>, <c>url</c>, <c>lost</c>, <c>review</c>, <c>missing</c>, <c>changed</c> or <c>skipped</c>.
/// </param>
/// <param name="Title">
/// Headline of the post, or name of the file or term; absent if it is about the whole export.
/// </param>
/// <param name="Text">The finding, in one or two sentences.</param>
[method: JsonConstructor]
public sealed record ImportNote(string Kind, string? Title, string Text)
{
    public ImportNote(string kind, string? title, Finding finding)
        : this(kind, title, finding.ToString()) => Finding = finding;

    /// <summary>The text with its codes; absent in the reports of earlier releases.</summary>
    public Finding? Finding { get; init; }

    /// <summary>A text is not public in the export, but readers of this site get it.</summary>
    public const string Exposed = "exposed";

    /// <summary>An old URL does not lead to its post, page, list or file.</summary>
    public const string Url = "url";

    /// <summary>Something does not move.</summary>
    public const string Lost = "lost";

    /// <summary>A text is not published, and waits for an editor.</summary>
    public const string Review = "review";

    /// <summary>A media file was not found or could not be read.</summary>
    public const string Missing = "missing";

    /// <summary>Something moves, but deserves a look.</summary>
    public const string Changed = "changed";

    /// <summary>The export differs from what the site has, which was left alone.</summary>
    public const string Skipped = "skipped";

    /// <summary>All kinds, the most important first.</summary>
    public static readonly IReadOnlyList<string> Kinds = [Exposed, Url, Lost, Review, Missing, Changed, Skipped];

    /// <summary>The finding about an item that the rules for all articles and pages reject.</summary>
    public static Finding Reject(Problem problem) => new Finding("import.rejected", "").Then(problem.Detail);

    /// <summary>The finding about a change that these rules have made.</summary>
    public static Finding Adjust(string change) => new Finding("import.adjusted", "").Then(change);

    /// <summary>The note as a line of a text file.</summary>
    public string ToLine() => Title is null ? $"{Kind}: {Text}" : $"{Kind}: “{Title}”: {Text}";
}
