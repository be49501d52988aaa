using Broadsheet.Commands.Discovery;
using Broadsheet.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http.Features;

namespace Broadsheet.Admin.Backup;

/// <summary>The way to this process's own API, through which it reads a backup.</summary>
internal sealed class OwnApi(IConfiguration configuration, IServer server)
{
    public SiteAccess GetAccess() =>
        new(FindOwnUrl(), ServiceToken.DeriveNewsroomKey(configuration), ServiceToken.FromConfiguration(configuration));

    // In all-in-one mode the services have one of several ports. Otherwise every port is this service's.
    private string FindOwnUrl()
    {
        var urls = server.Features.GetRequiredFeature<IServerAddressesFeature>().Addresses;
        var own = BindingAddress.Parse(
            urls.FirstOrDefault(url => url == configuration["Services:Ingestion"]) ?? urls.Min(StringComparer.Ordinal)!
        );
        return $"{own.Scheme}://{(own.Host is "[::]" or "0.0.0.0" ? "127.0.0.1" : own.Host)}:{own.Port}";
    }
}
