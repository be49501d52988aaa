using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Commands.Discovery;
using Broadsheet.Contracts;

namespace Broadsheet.Commands;

/// <summary>
/// Requests to a site's API with an operator's key. Every failure is a sentence that says what to do.
/// </summary>
internal sealed class SiteClient : IDisposable
{
    /// <summary>The advice after status 421.</summary>
    public const string MisdirectedRemedy =
        "Give its public URL with --to URL --key KEY. On its machine, leave out --to and give --Data FOLDER. "
        + "In one of its containers, check Services__Token. "
        + "If the public URL still leads to an old site, run the command on the new site's machine.";

    // ServiceToken.HeaderName of the services.
    private const string TokenHeader = "Broadsheet-Token";

    private SiteClient(Uri address, SiteAccess access)
    {
        (Address, Access) = (address, access);
        // The token must not follow a redirect to another host, or pass a proxy of the environment.
        var handler = new SocketsHttpHandler { AllowAutoRedirect = !IsInternal, UseProxy = !IsInternal };
        if (access.IsStopped)
            handler.ConnectCallback = (_, _) => throw new IOException(StoppedMessage);
#pragma warning disable CA5359 // The certificate has the public name. The data folder has shown whose port this is.
        if (access.IsVerified)
            handler.SslOptions.RemoteCertificateValidationCallback = (_, _, _, _) => true;
#pragma warning restore CA5359
        Retries = new RetryHandler(handler);
        // No time limit, because a part of a backup can take long. The gateway closes connections that are idle.
        Http = new HttpClient(Retries) { BaseAddress = address, Timeout = Timeout.InfiniteTimeSpan };
        if (access.Key?.Trim() is { } key)
            Http.DefaultRequestHeaders.Authorization = key.All(letter => letter is >= ' ' and <= '~')
                ? new AuthenticationHeaderValue("Bearer", key)
                : throw new CommandException("The API key has characters that no key has. Check --key KEY.");
        if (access.Token is { } token)
            Http.DefaultRequestHeaders.TryAddWithoutValidation(TokenHeader, token);
    }

    public Uri Address { get; }

    public SiteAccess Access { get; }

    /// <summary>Whether requests have the service token. Then <see cref="Address"/> need not be public.</summary>
    public bool IsInternal => Access.Token is not null;

    public HttpClient Http { get; }

    public RetryHandler Retries { get; }

    private string StoppedMessage =>
        $"The site with the data folder {Access.DataFolder} is not running. "
        + "Start it, or name another site with --Data FOLDER or --to URL.";

    /// <summary>Opens a site. No request is sent yet.</summary>
    public static SiteClient Open(SiteAccess access) =>
        Uri.TryCreate(access.Url, UriKind.Absolute, out var site) && site.Scheme is "http" or "https"
            ? new SiteClient(site, access)
            : throw new CommandException($"{access.Url} is not an http or https URL. Check --to and BROADSHEET_SITE.");

    public async Task<JsonNode> GetAsync(string path, CancellationToken cancellation) =>
        await ReadAsync(await SendAsync(HttpMethod.Get, path, null, cancellation), cancellation);

    public async Task<T> GetAsync<T>(string path, CancellationToken cancellation) =>
        (await GetAsync(path, cancellation)).Deserialize<T>(JsonDefaults.Options)!;

    public async Task<JsonNode> PostAsync(string path, HttpContent? content, CancellationToken cancellation) =>
        await ReadAsync(await SendAsync(HttpMethod.Post, path, content, cancellation), cancellation);

    public async Task<JsonNode> PatchAsync(string path, HttpContent content, CancellationToken cancellation) =>
        await ReadAsync(await SendAsync(HttpMethod.Patch, path, content, cancellation), cancellation);

    public async Task<JsonNode> DeleteAsync(string path, CancellationToken cancellation) =>
        await ReadAsync(await SendAsync(HttpMethod.Delete, path, null, cancellation), cancellation);

    /// <summary>Sends a request and returns the answer as soon as its body begins.</summary>
    /// <exception cref="CommandException">The site does not answer, or refuses the request.</exception>
    public async Task<HttpResponseMessage> SendAsync(
        HttpMethod method,
        string path,
        HttpContent? content,
        CancellationToken cancellation
    )
    {
        HttpResponseMessage response;
        try
        {
            using var request = new HttpRequestMessage(method, path) { Content = content };
            response = await Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellation);
        }
        catch (HttpRequestException exception)
        {
            throw new CommandException(
                Access.IsStopped
                    ? StoppedMessage
                    : $"{Address} does not answer ({exception.Message}). Start the site, or give its URL with --to URL."
            )
            {
                IsUnreachable = true,
            };
        }
        if (response.IsSuccessStatusCode)
            return response;
        using (response)
            throw new CommandException(await DescribeAsync(response, cancellation))
            {
                Status = (int)response.StatusCode,
            };
    }

    public void Dispose() => Http.Dispose();

    private async Task<JsonNode> ReadAsync(HttpResponseMessage response, CancellationToken cancellation)
    {
        using (response)
        {
            var text = await response.Content.ReadAsStringAsync(cancellation);
            try
            {
                return text.Length == 0 ? new JsonObject() : JsonNode.Parse(text)!;
            }
            catch (JsonException)
            {
                throw new CommandException($"Another program answers at {Address}. Give the site's URL with --to URL.");
            }
        }
    }

    private async Task<string> DescribeAsync(HttpResponseMessage response, CancellationToken cancellation)
    {
        if (response.StatusCode == HttpStatusCode.Unauthorized && Access.Key is null)
            return $"Give a key of the site at {Address} with --key KEY or in BROADSHEET_KEY. "
                + "The key in a data folder is sent only to that folder's own site.";
        if (response.StatusCode == HttpStatusCode.Unauthorized)
            return "The site does not accept the key. Give a valid one with --key KEY or in BROADSHEET_KEY.";
        if (response.StatusCode == HttpStatusCode.MisdirectedRequest)
            return $"The site does not serve the host name of {Address}. {MisdirectedRemedy}";
        try
        {
            var problem = JsonNode.Parse(await response.Content.ReadAsStringAsync(cancellation));
            if (problem?["detail"]?.GetValue<string>() is { } detail)
                return detail;
        }
        catch (JsonException)
        {
            // Another program answers, or a proxy in front of the site.
        }
        return $"{Address} answered with status {(int)response.StatusCode}. Check that this is the site's URL.";
    }
}
