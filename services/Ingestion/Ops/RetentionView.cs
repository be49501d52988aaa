using Broadsheet.Api.Ops;
using Broadsheet.Ingestion.Sources.Admin;
using Broadsheet.Ingestion.Sources.Retention;
using static Broadsheet.Api.Ops.OpsPage;

namespace Broadsheet.Ingestion.Ops;

/// <summary>The form for a source's retention, and the page that confirms it.</summary>
internal static class RetentionView
{
    public static SafeHtml Setting(OpsPage page, SourceReport source)
    {
        var fields = SafeHtml.Format(
            $"""
            <h2>{page["retention.title"]}</h2>{Line(page["retention.kept"])}
            {page.Field("days", "retention.days", $"{source.RetentionDays}", "inputmode=numeric dir=ltr")}
            {page.Button("retention.continue", style: null)}
            """
        );
        return page.Form($"sources/{source.Id}/retention", "card", fields);
    }

    public static SafeHtml Preview(OpsPage page, SourceReport source, ExpiryPreview preview)
    {
        var path = $"sources/{source.Id}";
        var figures = page.Figures(
            ("retention.expiring", page["number", preview.Expiring]),
            ("retention.staying", page["number", preview.Staying])
        );
        var examples = preview.Examples.Select(item =>
            SafeHtml.Format(
                $"""<a href="/articles/{item.Key}">{Isolate(item.Value is "" ? item.Key : item.Value)}</a>"""
            )
        );
        var confirmation = SafeHtml.Format(
            $"""
            <p>{page["retention.warning"]}</p>{Line(page["retention.kept"])}
            {Hidden("days", $"{preview.Days}")}{Hidden("confirmed", "yes")}{page.Button("retention.save", "danger")}
            """
        );
        return SafeHtml.Format(
            $"""
            {page.Heading(source.Name, page["retention.preview", preview.Days], page.Back(path, "retention.back"))}
            {Notice(preview.IsComplete ? null : page["retention.partial"], bad: true)}{figures}
            {page.Section("retention.examples", examples)}
            {page.Form(path + "/retention", "card", confirmation)}
            """
        );
    }
}
