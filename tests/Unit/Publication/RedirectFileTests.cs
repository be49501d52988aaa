using System.Text.RegularExpressions;
using Broadsheet.Publication.Redirects;
using Broadsheet.Site.Urls;
using Xunit;

namespace Broadsheet.Tests.Unit.Publication;

/// <summary>Redirects as other systems export them, and their patterns.</summary>
public sealed class RedirectFileTests
{
    private const string Plugin = "source,target,regex,code,type,hits,title,status\n";

    [Theory]
    [InlineData(Plugin + "/a,/b,0,308,url,1,,active", "/a /b 301")]
    [InlineData(Plugin + "/a,/b,0,307,url,1,,active", "/a /b 302")]
    [InlineData(Plugin + "/a,/b,0,301,url,1,,disabled", "switched off")]
    [InlineData(Plugin + "/a,/unknown,0,301,url,1,,active", "condition")]
    [InlineData(Plugin + "/a,,0,410,error,1,,active", "condition")]
    [InlineData(Plugin + @"/a/(\d+),/b/$1,1,301,url,1,,active", @"^/a/(\d+) /b/$1 301")]
    [InlineData("/a,/unknown", "/a /unknown 301")]
    [InlineData("/a,/b,0,302", "/a /b 302")]
    [InlineData("von,nach,art\n/a,/b,302", "/a /b 302")]
    [InlineData("target,url\n/b,/a", "/a /b 301")]
    [InlineData("url,target,regex,code\n/a,/b,0,302", "/a /b 302")]
    [InlineData("path,redirect,status,enabled\n/a,/b,301,false", "switched off")]
    [InlineData("Old URL;New URL;Status\n/a;/b;302.0", "/a /b 302")]
    [InlineData("from,to,enabled\n/a,/b,false", "switched off")]
    [InlineData("/blog/*,/news/*", "^/blog/(.*)$ /news/$1 301")]
    [InlineData("/wiki/Ferry_(boat),/b", "/wiki/Ferry_(boat) /b 301")]
    [InlineData("^/a(?!b),/b", "lookahead")]
    [InlineData("^/a(,/b", "no valid")]
    [InlineData("^/a/(.*),/b/$2", "no group for $2")]
    [InlineData("^(/.*),https://other.example$1", "^(/.*) https://other.example/$1 301")]
    [InlineData("^/(.*),https://$1.example/", "to: give")]
    [InlineData("# Old\n301:\n  ^/a/?$: /b\n302:\n", "/a /b 301")]
    [InlineData("302:\n  /index.php/a/: b", "/index.php/a /b 302")]
    [InlineData("301:\n  '^/tag/(.*)/$': /topics/$1", "^/tag/(.*)/$ /topics/$1 301")]
    [InlineData("""[{"from":"^\\/a\\-b(\\/)?$","to":"/c"}]""", "/a-b /c 302")]
    [InlineData("""[{"from":"/^\\/A\\/?$/i","to":"/c","permanent":true}]""", "/a /c 301")]
    [InlineData("""[{"to":"/c"}]""", "from: give")]
    [InlineData("[{\"from\":\"/a\",\"to\":\"/b\",\"enabled\":false}]", "switched off")]
    [InlineData("[{\"from\":\"/a\",\"to\":\"/b\",\"enabled\":true}]", "/a /b 302")]
    [InlineData("// Old\n[{\"from\":\"/a\",\"to\":\"/b\"}]", "/a /b 302")]
    [InlineData("/* Old\nrules */ [{\"from\":\"/a\",\"to\":\"/b\"}]", "/a /b 302")]
    [InlineData("/*,/news/*", "^/(.*)$ /news/$1 301")]
    [InlineData("//a,/b", "/a /b 301")]
    [InlineData("sep=;\r\nfrom;to\r\n/a;/b", "/a /b 301")]
    [InlineData("sep=|\n/a|/b", "/a /b 301")]
    [InlineData("/a?sep=1,/b", "/a?sep=1 /b 301")]
    public void A_rule_is_read_or_rejected_with_its_reason(string file, string expected)
    {
        var parsed = Assert.Single(RedirectFile.Read(file).Value!.Rules).Parse(new());

        if (parsed.Value is var (key, (to, status)))
            Assert.Equal(expected, $"{key} {to} {status}");
        else
            Assert.Contains(expected, parsed.Problem!.Detail);
    }

    [Theory]
    [InlineData("301:\n  /a: /b\n /c: [", "Line 3")]
    [InlineData("routes:\n  /a/: home", "routes")]
    [InlineData("[{\"from\":\n}]", "Line 2")]
    [InlineData("{\"redirects\":[]}", "export CSV")]
    public void A_file_that_is_not_understood_is_rejected_by_its_cause(string file, string words) =>
        Assert.Contains(words, RedirectFile.Read(file).Problem?.Detail);

    [Fact]
    public void A_further_column_is_named() =>
        Assert.Equal(["note"], RedirectFile.Read("from,to,note\n/a,/b,x").Value!.IgnoredColumns);

    // The text that a pattern requires is only a shortcut, and must never change the outcome.
    [Fact]
    public void A_pattern_matches_what_its_regular_expression_does()
    {
        string[] pieces =
        [
            "a",
            "b",
            "/",
            "ab",
            "?",
            "*",
            "+",
            "{0,2}",
            "(",
            ")",
            "|",
            "[ab]",
            "[^/]",
            "[]a]",
            @"\/",
            @"\d",
            @"\x61",
            ".",
            "(?i)",
            "(?:",
            "$",
        ];
        var (random, matches) = (new Random(7), 0);
        for (var round = 0; round < 600; round++)
        {
            var expression = "^" + string.Concat(random.GetItems(pieces, random.Next(1, 7)));
            var pattern = new RedirectPattern(expression);
            for (var attempt = 0; attempt < 30 && pattern.FindProblem("/") is null; attempt++)
            {
                var url = new string(random.GetItems("abA/1".AsSpan(), random.Next(6)));
                var isMatch = Regex.IsMatch(url, expression, RegexOptions.IgnoreCase, TimeSpan.FromMinutes(1));
                Assert.Equal((expression, url, isMatch), (expression, url, pattern.Apply(url, "/") is not null));
                matches += isMatch ? 1 : 0;
            }
        }
        Assert.InRange(matches, 500, 10_000);
    }

    // An engine that backtracks would not finish this in a lifetime.
    [Fact]
    public void A_pattern_with_nested_repetitions_ends() =>
        Assert.Null(new RedirectPattern("^/(a+)+(a*)*$").Apply("/" + new string('a', 1_900) + "!", "/"));
}
