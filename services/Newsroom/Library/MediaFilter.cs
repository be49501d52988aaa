namespace Broadsheet.Newsroom.Library;

/// <summary>A search in the media library.</summary>
/// <param name="Text">The words to find.</param>
/// <param name="Show">One of <see cref="Kinds"/> or <see cref="States"/>; empty for all files.</param>
/// <param name="After">The position at which the page begins.</param>
public sealed record MediaFilter(string Text, string Show, string After)
{
    internal static readonly string[] Kinds = ["picture", "video", "audio", "document"];
    internal static readonly string[] States = ["no-alt", "rights-ending", "rights-ended"];

    // Fills rows of two, three, four and six.
    internal const int PageSize = 48;

    /// <summary>Whether a picker lets the person choose several files.</summary>
    public bool IsMultiple { get; init; }

    internal bool IsEmpty => Text.Length + Show.Length + After.Length == 0;

    internal static MediaFilter Read(IQueryCollection query) =>
        new(query["q"].ToString().Trim(), query["show"].ToString(), query["after"].ToString())
        {
            IsMultiple = query.ContainsKey("several"),
        };

    internal string ToQuery() => QueryString.Create("q", Text).Add("show", Show).Add("after", After).ToString();
}
