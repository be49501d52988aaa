using System.Net;
using System.Text;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>Answers Rendering's requests to Search with a set response.</summary>
internal sealed class FakeSearch : HttpMessageHandler
{
    public HttpStatusCode Status { get; set; } = HttpStatusCode.OK;

    public string ResponseBody { get; set; } = "{}";

    public string? LastRequest { get; set; }

    /// <summary>Whether it has the article whose related ones are asked for.</summary>
    public bool IsIndexed { get; set; } = true;

    protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellation)
    {
        LastRequest = request.RequestUri!.PathAndQuery;
        var response = new HttpResponseMessage(Status)
        {
            Content = new StringContent(ResponseBody, Encoding.UTF8, "application/json"),
        };
        if (!IsIndexed)
            response.Headers.Add("Not-Indexed", "true");
        return Task.FromResult(response);
    }
}
