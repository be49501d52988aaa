using Broadsheet.Rendering.Pages;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>The writing of a response.</summary>
public sealed class PageResponseTests
{
    // Kestrel throws at any write after a 204, also an empty one. The test server does not.
    [Fact]
    public async Task A_response_without_content_writes_no_body()
    {
        var context = new DefaultHttpContext { Response = { Body = new MemoryStream([], writable: false) } };

        await new PageResponse(StatusCodes.Status204NoContent, "text/plain", []).ExecuteAsync(context);

        var response = context.Response;
        Assert.Equal((204, null, null), (response.StatusCode, response.ContentType, response.ContentLength));
    }
}
