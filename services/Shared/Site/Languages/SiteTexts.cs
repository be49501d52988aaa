using System.Runtime.CompilerServices;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Localization;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Site.Languages;

/// <summary>The interface text of a site. It lives as long as one state of its settings.</summary>
public static class SiteTexts
{
    private static readonly ConditionalWeakTable<SiteOptions, TextLibrary> Libraries = [];
    private static readonly ConditionalWeakTable<SiteOptions, SiteRecords> Records = [];

    public static TextLibrary GetTexts(this SiteOptions site) =>
        Libraries.GetValue(site, static site =>
            new(site.ReadLanguagePacks(), [.. site.InterfaceText.Select(own => ReaderText.ToLayer(own.Key, own.Value))])
        );

    public static TextCatalog GetReaderTexts(this SiteOptions site, string language) =>
        site.GetTexts().Open(TextSet.Readers, language);

    /// <summary>The readers' texts without the site's own words.</summary>
    public static TextCatalog GetDefaultTexts(this SiteOptions site, string language) =>
        new TextLibrary(site.ReadLanguagePacks(), []).Open(TextSet.Readers, language);

    /// <summary>The languages that a browser asks for, the preferred one first.</summary>
    public static IEnumerable<string?> ListLanguages(this HttpRequest request) =>
        request
            .GetTypedHeaders()
            .AcceptLanguage.OrderByDescending(accepted => accepted.Quality ?? 1)
            .Select(accepted => accepted.Value.Value);

    internal static void UseRecords(SiteOptions site, SiteRecords records) => Records.Add(site, records);

    // Read on first use, because most services show no text.
    private static IReadOnlyDictionary<string, LanguagePack> ReadLanguagePacks(this SiteOptions site) =>
        Records.GetValue(site, _ => new()).List<LanguagePack>(SiteRecordKinds.Language);
}
