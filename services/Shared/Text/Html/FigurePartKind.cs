namespace Broadsheet.Text.Html;

/// <summary>The role of a part of a figure.</summary>
internal enum FigurePartKind
{
    Picture,

    /// <summary>A <c>figcaption</c>.</summary>
    Caption,

    /// <summary>A paragraph or a line, such as a credit. It may become part of the caption.</summary>
    Words,

    /// <summary>A frame or a player.</summary>
    Medium,

    /// <summary>A list, a table, a quotation, code, a heading or another figure.</summary>
    Block,
}
