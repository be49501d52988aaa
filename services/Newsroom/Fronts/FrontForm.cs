using System.Globalization;
using Broadsheet.Newsroom.People;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Newsroom.Fronts;

/// <summary>One action of an editor on a front, as a form of its page sends it.</summary>
/// <param name="Action">Name of the action, such as <c>up</c> or <c>launch</c>.</param>
/// <param name="Version">The version of the front that the page showed.</param>
public sealed record FrontForm(string Action, int Version)
{
    /// <summary>Id of the article to add, move, edit or remove.</summary>
    public string Article { get; init; } = "";

    /// <summary>Index of the article's row among the slots and the backfill, or of a block; else -1.</summary>
    public int From { get; init; } = -1;

    /// <summary>Index to which the article is moved.</summary>
    public int To { get; init; }

    /// <summary>Number of a launch; 0 for none.</summary>
    public int Launch { get; init; }

    /// <summary>Time of a launch, or end of a pin, in the publication's zone.</summary>
    public string Time { get; init; } = "";

    public string Headline { get; init; } = "";

    /// <summary>Media id of the slot's own picture.</summary>
    public string Picture { get; init; } = "";

    /// <summary>The shape for the lead; null for the usual one.</summary>
    public FrontShape? Shape { get; init; }

    /// <summary>The words in the search for articles.</summary>
    public string Words { get; init; } = "";

    /// <summary>Whether the action names its article, so that it means the same in a newer draft.</summary>
    public bool IsAboutSlot => Action is "add" or "pin" or "up" or "down" or "move" or "remove" or "edit";

    public static FrontForm Read(IFormCollection form)
    {
        return new(form.GetText("action"), GetNumber("version") ?? 0)
        {
            Article = form.GetText("article"),
            From = GetNumber("from") ?? -1,
            To = GetNumber("to") ?? 0,
            Launch = GetNumber("launch") ?? 0,
            Time = form.GetText("time"),
            Headline = form.GetText("headline"),
            Picture = form.GetText("picture"),
            Shape = Enum.TryParse<FrontShape>(form.GetText("shape"), out var shape) ? shape : null,
            Words = form.GetText("q"),
        };

        int? GetNumber(string name) =>
            int.TryParse(form.GetText(name), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                ? number
                : null;
    }
}
