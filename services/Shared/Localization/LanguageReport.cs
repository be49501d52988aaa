namespace Broadsheet.Localization;

/// <summary>The result of checking a translation.</summary>
/// <param name="Language">Its BCP 47 tag.</param>
/// <param name="Texts">The number of its texts that differ from the built-in ones.</param>
/// <param name="Missing">The keys whose text is still English.</param>
/// <param name="Unknown">The keys that this version does not have. They are left out.</param>
/// <param name="Errors">The texts that cannot be used, each with its key and the reason.</param>
public sealed record LanguageReport(
    string Language,
    int Texts,
    IReadOnlyList<string> Missing,
    IReadOnlyList<string> Unknown,
    IReadOnlyList<string> Errors
);
