using System.Net.Http.Headers;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Hosting;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>The parts of <c>https://user:password@host:9200,other:9200/index</c>.</summary>
internal sealed partial class OpenSearchAddress
{
    /// <exception cref="StartException">The text is no such URL.</exception>
    public OpenSearchAddress(string connection)
    {
        var parts = Pattern.Match(connection).Groups;
        var hosts = parts["host"]
            .Captures.Select(host =>
                Uri.TryCreate($"{parts["scheme"]}://{host}", UriKind.Absolute, out var url) ? url : null
            )
            .ToList();
        // The connection may contain a password, so the message does not repeat it.
        if (hosts.Count == 0 || hosts.Contains(null))
            throw new StartException(
                "ConnectionStrings__OpenSearch must be a URL like https://user:password@host:9200,other:9200/index. "
                    + "Write characters like / and @ in the password as %2F and %40. "
                    + "The name of the index has up to 100 lower-case letters, digits, - and _."
            );
        Hosts = hosts!;
        Alias = parts["index"].Success ? parts["index"].Value : "broadsheet";
        if (parts["user"].Success)
            Authorization = new(
                "Basic",
                Convert.ToBase64String(Encoding.UTF8.GetBytes(Uri.UnescapeDataString(parts["user"].Value)))
            );
    }

    /// <summary>The nodes, without credentials.</summary>
    public IReadOnlyList<Uri> Hosts { get; }

    /// <summary>The alias of the index that answers searches.</summary>
    public string Alias { get; }

    /// <summary>The alias of the index that a rebuild fills.</summary>
    public string NextAlias => Alias + "-next";

    /// <summary>The credentials, or null.</summary>
    public AuthenticationHeaderValue? Authorization { get; }

    [GeneratedRegex(
        @"^(?<scheme>https?)://((?<user>[^/@:]+:[^/@]*)@)?(?<host>[^/@,?#\s]+)(,(?<host>[^/@,?#\s]+))*"
            + @"(/(?<index>[a-z0-9][a-z0-9_-]{0,99})?)?\z",
        RegexOptions.ExplicitCapture,
        1_000
    )]
    private static partial Regex Pattern { get; }
}
