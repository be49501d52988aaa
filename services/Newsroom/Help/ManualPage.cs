namespace Broadsheet.Newsroom.Help;

/// <summary>A Markdown file of the manual, as the newsroom shows it.</summary>
/// <param name="File">Its path below <c>docs</c>, such as <c>editors/fronts.md</c>.</param>
/// <param name="Url">Its path on the site.</param>
/// <param name="Html">Its content below the title. Links and pictures have their URLs on the site.</param>
/// <param name="Sections">The text under each heading. The first is that under the title.</param>
/// <param name="IsGuide">False for generated reference and upgrade notes, which searches list further down.</param>
public sealed record ManualPage(
    string File,
    string Url,
    string Html,
    IReadOnlyList<ManualSection> Sections,
    bool IsGuide
)
{
    public string Title => Sections[0].Heading;
}
