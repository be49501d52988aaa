namespace Broadsheet.Newsroom.Help;

/// <summary>A heading of the manual with the text up to the next one. Searches lead to sections.</summary>
/// <param name="PageTitle">The title of its page.</param>
/// <param name="Heading">The heading as plain text.</param>
/// <param name="Level">1 for the page's title, 2 for the headings below it, and so on.</param>
/// <param name="Url">The path of its page, with its anchor.</param>
public sealed record ManualSection(string PageTitle, string Heading, int Level, string Url)
{
    /// <summary>Its paragraphs, list items, table rows and code blocks as plain text.</summary>
    public List<string> Passages { get; } = [];

    /// <summary>Its links in their order. Those of the index make the navigation.</summary>
    public List<ManualLink> Links { get; } = [];

    public bool IsTop => Level == 1;
}
