using Broadsheet.Admin.Access;
using Broadsheet.Admin.Ops;
using Broadsheet.Formats.Archives;
using Broadsheet.Tests.Unit.Ingestion;
using Broadsheet.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Xunit;

namespace Broadsheet.Tests.Unit.Admin;

/// <summary>The defaults of ASP.NET authentication that the site does without.</summary>
public sealed class ScopePolicyTests
{
    [Fact]
    public async Task Ingestion_has_no_data_protection_to_write_key_files()
    {
        await using var service = await IngestionFixture.StartAsync();
        Assert.Null(service.Services.GetService<IDataProtectionProvider>());
    }

    [Theory]
    [InlineData(false, "true")]
    [InlineData(true, "false")]
    public async Task Public_pages_pass_the_authentication_middleware_unless_it_is_skipped(bool skip, string passed)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Services.AddScopePolicy<ApiKeyAuthentication>(ApiKeyAuthentication.Policy);
        builder.Services.AddScopePolicy<OperatorAuthentication>(OperatorAuthentication.Policy);
        await using var app = builder.Build();
        if (skip)
            app.SkipDefaultAuthentication();
        app.MapGet("/", (HttpContext context) => context.Features.Get<IAuthenticationFeature>() is not null);
        await app.StartAsync(TestContext.Current.CancellationToken);
        using var client = new HttpClient();
        Assert.Equal(passed, await client.GetStringAsync(app.Urls.Single(), TestContext.Current.CancellationToken));
    }
}
