using System.Web;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;

namespace Broadsheet.Tests.EndToEnd.Languages;

/// <summary>Follows a visitor's links, then sends each form with one unusable text at a time.</summary>
internal sealed class FormCrawl(HttpClient browser, Func<string, bool> follows)
{
    private const string TextFields =
        "textarea[name], input[name]:not([hidden], [type=hidden], [type=checkbox], [type=radio], [type=file])";
    private const int FieldsPerForm = 15;
    private static readonly string Unusable = "\u0001" + new string('ω', 1_200);

    private readonly HashSet<string> seen = [];

    public Dictionary<Uri, IHtmlDocument> Pages { get; } = [];

    /// <summary>The responses to the forms, by URL and field.</summary>
    public Dictionary<string, IHtmlDocument> Responses { get; } = [];

    public async Task VisitAsync(params string[] paths)
    {
        var waiting = new Queue<Uri>(paths.Select(path => new Uri(browser.BaseAddress!, path)));
        while (waiting.TryDequeue(out var url))
        {
            if (url.Authority != browser.BaseAddress!.Authority || !follows(url.AbsolutePath))
                continue;
            if (!seen.Add(url.AbsolutePath + HttpUtility.ParseQueryString(url.Query).AllKeys.LastOrDefault()))
                continue;
            using var response = await browser.GetAsync(url, HttpCompletionOption.ResponseHeadersRead);
            if (response.Headers.Location is { } target)
                waiting.Enqueue(new(url, target));
            if (response.Content.Headers.ContentType?.MediaType != "text/html")
                continue;
            Pages[url] = await ReadAsync(response);
            foreach (var link in Pages[url].Links)
                waiting.Enqueue(new(url, link.GetAttribute("href")));
        }
    }

    public async Task SendFormsAsync()
    {
        foreach (var page in Pages)
        foreach (var form in page.Value.Forms.Where(form => form.Method == "post"))
        foreach (var field in form.QuerySelectorAll(TextFields + ", [name][type=file]").Take(FieldsPerForm))
        {
            var action = new Uri(page.Key, form.GetAttribute("action"));
            var name = $"{action.AbsolutePath} {field.GetAttribute("name")}";
            if (!seen.Add(name))
                continue;
            using var content = Fill(form, field);
            using var response = await browser.PostAsync(action, content);
            Responses[name] = await ReadAsync(response);
        }
    }

    private static async Task<IHtmlDocument> ReadAsync(HttpResponseMessage response) =>
        await new HtmlParser().ParseDocumentAsync(await response.Content.ReadAsStringAsync());

    private static HttpContent Fill(IHtmlFormElement form, IElement spoilt)
    {
        var values = form.QuerySelectorAll(TextFields + ", select[name], [type=hidden], input[name]:checked")
            .Select(field =>
                KeyValuePair.Create(field.GetAttribute("name")!, field == spoilt ? Unusable : GetValue(field))
            );
        if (form.Enctype != "multipart/form-data")
            return new FormUrlEncodedContent(values);
        var content = new MultipartFormDataContent();
        foreach (var value in values)
            content.Add(new StringContent(value.Value), value.Key);
        if (spoilt.Matches("[type=file]"))
            content.Add(new StringContent(Unusable), spoilt.GetAttribute("name")!, "ω.bin");
        return content;
    }

    private static string GetValue(IElement field) =>
        field switch
        {
            IHtmlSelectElement list => list.Value ?? list.Options.FirstOrDefault()?.Value ?? "",
            IHtmlInputElement { Value: "", IsRequired: true, Type: "email" } => "ada@example.org",
            IHtmlInputElement { Value: "", IsRequired: true } or IHtmlTextAreaElement { IsRequired: true } => "Λέξη",
            IHtmlInputElement input => input.Value,
            _ => field.TextContent,
        };
}
