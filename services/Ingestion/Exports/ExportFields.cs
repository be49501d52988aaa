namespace Broadsheet.Ingestion.Exports;

/// <summary>The custom fields in which WPML and Yoast SEO keep what WordPress itself has no place for.</summary>
internal static class ExportFields
{
    public const string Language = "_wpml_import_language_code";
    public const string TranslationGroup = "_wpml_import_translation_group";

    public static (string Key, string? Value)[] ForSearch(
        string? title,
        string? description,
        string? canonicalUrl,
        bool? noIndex
    ) =>
        [
            ("_yoast_wpseo_title", title is null ? null : Wxr.ToHtml(title)),
            ("_yoast_wpseo_metadesc", description is null ? null : Wxr.ToHtml(description)),
            ("_yoast_wpseo_canonical", canonicalUrl),
            ("_yoast_wpseo_meta-robots-noindex", noIndex == true ? "1" : null),
        ];
}
