using System.Buffers.Text;
using Broadsheet.Audience.Push;
using Broadsheet.Audience.Readers;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Account;

/// <summary>
/// Saves what a browser wants to be told. Only that browser knows its endpoint, so it is the credential.
/// </summary>
internal sealed class PushSignUp(
    DocumentCollection<Device> devices,
    SignUpLimits limits,
    IOptions<AudienceOptions> options,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private const int MaxEndpoint = 2048;
    private const int SecretBytes = 16;

    public async Task<IResult> SaveAsync(IFormCollection form, HttpContext context)
    {
        var endpoint = form["endpoint"].ToString();
        var device = new Device(
            Secrets.Hash(endpoint),
            endpoint,
            form["p256dh"].ToString(),
            form["auth"].ToString(),
            site.Value.GetEditionLanguage(form["language"]),
            form.ContainsKey("breaking"),
            ChosenSections.Read(form),
            time.Now()
        );
        // The browser has replaced its subscription. Its worker may not know the reader's choices.
        var previous = form["previous"] is [{ Length: > 0 } replaced]
            ? await devices.FindAsync(Secrets.Hash(replaced), default)
            : null;
        if (previous is not null)
            device = previous with
            {
                Id = device.Id,
                Endpoint = endpoint,
                PublicKey = device.PublicKey,
                Secret = device.Secret,
                Changed = device.Changed,
            };
        if (device is { WantsBreaking: false, Sections: [] })
        {
            await devices.RemoveAsync(device.Id, CancellationToken.None);
            return Results.NoContent();
        }
        if (!site.Value.Notifications)
            return Results.Problem("This site sends no notifications.", statusCode: StatusCodes.Status404NotFound);
        if (!IsValid(device))
            return Results.Problem(
                "Send the endpoint, p256dh and auth of the browser's subscription.",
                statusCode: 400
            );
        if (!await limits.AllowsClientAsync("push", context.Connection.RemoteIpAddress))
            return Results.Problem("Too many requests from your address. Try again in an hour.", statusCode: 429);
        await devices.UpsertAsync(
            device.Id,
            known => device with { Day = known?.Day ?? device.Day, Count = known?.Count ?? device.Count },
            CancellationToken.None
        );
        if (previous is not null && previous.Id != device.Id)
            await devices.RemoveAsync(previous.Id, CancellationToken.None);
        return Results.NoContent();
    }

    // The endpoint's address is checked at each connection, because its name can be changed in between.
    private bool IsValid(Device device) =>
        device.Endpoint.Length <= MaxEndpoint
        && Uri.TryCreate(device.Endpoint, UriKind.Absolute, out var url)
        && (
            url.Scheme == Uri.UriSchemeHttps
            || (url.Scheme == Uri.UriSchemeHttp && options.Value.AllowedNetworks.Any(network => network.Length > 0))
        )
        && VapidKeys.IsPublicKey(device.PublicKey)
        && Base64Url.IsValid(device.Secret, out var length)
        && length == SecretBytes;
}
