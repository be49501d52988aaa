using Broadsheet.Formats.Pages;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>A saved page keeps what only its classes show.</summary>
public sealed class SavedDocumentTests
{
    private const string Prose = "<p>The council voted on Tuesday for the new harbour, and the work begins in May.</p>";

    [Theory]
    [InlineData("<pre><code><span class='hljs-comment'># why</span> x = 1</code></pre>", "<pre># why x = 1</pre>")]
    [InlineData("<p>The water is <span class=c1>warm</span> today.</p>", "<strong>warm</strong>")]
    public void Comments_in_code_and_emphasis_by_class_stay(string html, string expected)
    {
        var page = $"<html><head><style>.c1{{font-weight:700}}</style></head><h1>Harbour</h1>{Prose}{html}{Prose}";
        Assert.Contains(expected, HtmlCleaner.Clean(HtmlPageReader.Read(page, null).Value!.Body, null).Value!.Html);
    }
}
