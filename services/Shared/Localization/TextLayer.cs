namespace Broadsheet.Localization;

/// <summary>Texts from one origin. Their plural forms follow the rules of their own language.</summary>
public sealed record TextLayer(string Language, IReadOnlyDictionary<string, string> Texts);
