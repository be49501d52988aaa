namespace Broadsheet.Content.Pictures;

/// <summary>Chooses the linked photos that an article goes without, because of their instructions.</summary>
public enum PhotoHold
{
    /// <summary>Those that may be under embargo. Most agency photos have instructions, such as "No sales".</summary>
    Embargoed,

    /// <summary>All that have instructions. An editor has answered for the article without seeing them.</summary>
    All,

    /// <summary>None, because the caller shows the instructions to an editor.</summary>
    None,
}
