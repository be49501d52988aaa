using System.CommandLine;

namespace Broadsheet.Commands;

/// <summary>Options that every command has.</summary>
internal static class GlobalOptions
{
    public static readonly Option<string?> Address = new("--to")
    {
        Description = "URL of the site; also from BROADSHEET_SITE. By default the site on this machine",
        HelpName = "URL",
        Recursive = true,
    };

    public static readonly Option<string?> Key = new("--key")
    {
        Description = "API key; also from BROADSHEET_KEY or the data folder",
        HelpName = "KEY",
        Recursive = true,
    };

    public static readonly Option<string?> Data = new("--Data", "--data")
    {
        Description = "Data folder of the site on this machine; by default ./data or /var/lib/broadsheet",
        HelpName = "FOLDER",
        Recursive = true,
    };

    public static readonly Option<bool> Json = new("--json") { Description = "Print JSON", Recursive = true };
}
