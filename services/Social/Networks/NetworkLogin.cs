namespace Broadsheet.Social.Networks;

/// <summary>The access to an account. It is no record, so that printing it cannot show the token.</summary>
internal sealed class NetworkLogin(string server, string user, string token)
{
    /// <summary>The server's URL without a final slash.</summary>
    public string Server => server;

    /// <summary>The account's id on the network, or at first the name that an administrator has typed.</summary>
    public string User => user;

    public string Token => token;
}
