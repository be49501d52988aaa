using AngleSharp.Dom;

namespace Broadsheet.Text.Html;

/// <summary>Moves nodes within a tree. A move takes time by the number of siblings, so it is budgeted.</summary>
internal static class ElementMoves
{
    /// <summary>Appends all children of an element to another one, and returns that.</summary>
    public static IElement MoveChildren(IElement from, IElement to)
    {
        ReadingBudget.ThrowIfExceeded();
        while (from.FirstChild is { } child)
        {
            ReadingBudget.CountStep();
            to.AppendChild(child);
        }
        return to;
    }
}
