namespace Broadsheet.Newsroom.Layout;

/// <summary>A result of a search. One with fields is an action, which the browser posts as a form.</summary>
internal sealed record PaletteEntry(string Label, string Hint, string Url, Dictionary<string, string>? Fields = null);
