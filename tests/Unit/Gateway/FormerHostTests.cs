using Broadsheet.Gateway.Hosts;
using Broadsheet.Site.Addresses;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway;

public sealed class FormerHostTests
{
    [Theory]
    [InlineData(MirrorList.Path, false)]
    [InlineData("/mirrors", true)]
    public void A_former_host_serves_the_list_of_mirrors_so_that_a_move_is_no_block(string path, bool isRedirected)
    {
        var context = new DefaultHttpContext { Request = { Method = "GET", Path = path } };

        Assert.Equal(isRedirected, FormerHost.TryRedirect(context, new() { Address = "https://new.example" }));
    }
}
