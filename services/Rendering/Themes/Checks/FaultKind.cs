namespace Broadsheet.Rendering.Themes.Checks;

/// <summary>The ways in which a theme can go wrong on a page.</summary>
internal enum FaultKind
{
    /// <summary>It leaves out a part, which may be the designer's choice. Readers get the page as it is.</summary>
    Omits,

    /// <summary>A template fails or exceeds a limit. Readers get the built-in design.</summary>
    Fails,

    /// <summary>It leaves out a correction, a withdrawal's note or a label. Readers get the built-in design.</summary>
    Misleads,
}
