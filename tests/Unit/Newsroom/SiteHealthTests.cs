using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Overview;
using Broadsheet.Site;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Options;
using Xunit;

namespace Broadsheet.Tests.Unit.Newsroom;

/// <summary>The overview's verdicts on the site's status.</summary>
public sealed class SiteHealthTests
{
    private const string Healthy = """
        {"time":"2026-05-03T12:00:00Z","busConnected":true,"waiting":1,"oldestWaiting":"2026-05-03T11:59:59Z",
        "version":"1","address":"","bus":"memory","database":"sqlite","services":[],
        "hasWeakBrokerPassword":false,"hasOpenDatabase":false,
        "unannounced":0,"sources":2,"backup":{"lastAt":"2026-05-03T03:00:00Z"},
        "processes":[{"name":"search","status":"healthy","missing":{},"warnings":{}}]}
        """;

    [Theory]
    [InlineData("version", "\"1\"", "")]
    [InlineData("busConnected", "false", "overview.delivery bad")]
    [InlineData("oldestWaiting", "\"2026-05-03T11:50:00Z\"", "overview.delivery bad")]
    [InlineData("unannounced", "null", "overview.delivery unknown")]
    [InlineData("sources", "null", "nav.sources unknown")]
    [InlineData("pausedSources", """["Gazette"]""", "nav.sources warn")]
    [InlineData("unreachableMirrors", """["https://mirror.example"]""", "nav.mirrors warn")]
    [InlineData("backup", "null", "nav.backups unknown")]
    [InlineData("backup", """{"lastAt":"2026-05-02T03:00:00Z"}""", "nav.backups warn")]
    [InlineData("backup", """{"lastAt":"2026-05-03T03:00:00Z","failure":"Full"}""", "nav.backups bad")]
    [InlineData(
        "services",
        """[{"name":"a","status":"unreachable","missing":{},"warnings":{}}]""",
        "overview.services bad"
    )]
    public void Only_the_part_with_a_fault_is_not_good(string field, string value, string expected)
    {
        var status = JsonNode.Parse(Healthy)!;
        status[field] = JsonNode.Parse(value);
        var checks = SiteHealth.Judge(
            status.Deserialize<SiteStatus>(JsonDefaults.Options)!,
            new UiText(new DefaultHttpContext(), Options.Create(new SiteOptions()))
        );
        Assert.Equal(
            expected,
            string.Concat(
                checks.Where(check => check.Verdict != "good").Select(check => $"{check.Key} {check.Verdict}")
            )
        );
    }
}
