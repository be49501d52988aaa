namespace Broadsheet.Rendering.Layout;

/// <summary>The rules on which a theme builds. The numbers stand in the URLs of stylesheets.</summary>
internal enum BaseStyles
{
    /// <summary>All rules, with those that only the built-in theme has.</summary>
    BuiltIn = 0,

    /// <summary>The components and the layout.</summary>
    All = 1,

    /// <summary>Without the rules for cards, grids, the masthead, the footer and the layout of articles.</summary>
    Components = 2,
}
