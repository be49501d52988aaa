using System.Net;
using System.Text.RegularExpressions;

namespace Broadsheet.Tests.EndToEnd.Outages;

/// <summary>Reads the form that the newsroom's page of an outage has kept.</summary>
internal static partial class RetryForm
{
    /// <summary>The hidden fields of a page, as a browser would send them.</summary>
    public static (string Name, string Value)[] ReadFields(string page) =>
        [
            .. Hidden()
                .Matches(page)
                .Select(field =>
                    (WebUtility.HtmlDecode(field.Groups[1].Value), WebUtility.HtmlDecode(field.Groups[2].Value))
                ),
        ];

    [GeneratedRegex("<input type=\"hidden\" name=\"([^\"]*)\" value(?:=\"([^\"]*)\")?")]
    private static partial Regex Hidden();
}
