using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Commands;

/// <summary>
/// The output of <c>broadsheet import</c>. With <c>--json</c>, the standard output gets only the result, and the text
/// for people goes to the error output.
/// </summary>
internal sealed class ImportOutput(bool isJson)
{
    public TextWriter Text => isJson ? Console.Error : Console.Out;

    public bool IsTerminal => !(isJson ? Console.IsErrorRedirected : Console.IsOutputRedirected);

    /// <summary>The job of each export, as it ended.</summary>
    public List<ArchiveImport> Exports { get; } = [];

    public FileCounts Files { get; set; } = new(0, 0, 0);

    public void WriteResult()
    {
        if (isJson)
            Output.WriteJson(JsonSerializer.SerializeToNode(new { Files, Exports }, JsonDefaults.Options)!);
    }

    /// <summary>Numbers of files other than exports. Those that an earlier run has sent are skipped.</summary>
    internal sealed record FileCounts(int Imported, int Rejected, int Skipped);
}
