using Broadsheet.Contracts;

namespace Broadsheet.Hosting;

/// <summary>The output of every process for <c>--help</c> and <c>--version</c>.</summary>
public static class CommandHelp
{
    private const string Settings = """

          --version       print the version
          --health[=ready|live|startup]   check the process that runs with these settings; exit code 0 if healthy

        Settings are read from the environment or from --Name=value. docs/settings.md lists them all:
          ASPNETCORE_HTTP_PORTS          port to listen on
          ConnectionStrings__OpenSearch  https://user:password@host:9200/index; without it Search uses Lucene
          ConnectionStrings__RabbitMQ    amqp://user:password@host; without it events stay in this process
          ConnectionStrings__MongoDB     mongodb://host; without it SQLite files in the data folder
          ConnectionStrings__S3          s3://bucket/prefix for pictures; without it files or MongoDB
          ConnectionStrings__Smtp        smtp://user:password@host:587 for mail; without it files in the data folder
          Data                           the data folder, by default ./data
          OTEL_EXPORTER_OTLP_ENDPOINT    endpoint that receives traces, metrics and logs
          Telemetry__MetricsAddress      URL that serves /metrics to Prometheus, such as http://localhost:9464

        """;

    /// <summary>
    /// Prints the version if the arguments have <c>--version</c>, or <paramref name="about"/> and the common settings
    /// if they have <c>--help</c>. Returns whether it printed anything; then the caller should end.
    /// </summary>
    public static bool PrintIfRequested(string[] args, string about)
    {
        if (args.Contains("--version"))
            Console.WriteLine($"Broadsheet {ProductVersion.Current}");
        else if (args.Any(argument => argument is "--help" or "-h" or "-?"))
            Console.WriteLine(about + Settings);
        else
            return false;
        return true;
    }

    /// <summary>
    /// Prints an error if an argument is neither an option nor a setting. .NET would skip it and start the server.
    /// Returns whether it printed anything; then the caller should end with exit code 2.
    /// </summary>
    public static bool RejectUnknown(
        string[] args,
        string advice = "Commands such as status and backup belong to the program broadsheet."
    )
    {
        if (FindUnknown(args) is not { } unknown)
            return false;
        Console.Error.WriteLine($"Unknown command “{unknown}”. Give settings as --Name=value. {advice}");
        return true;
    }

    /// <summary>
    /// The first argument that is no setting, or null. .NET reads Name=value, --Name=value, /Name=value, --Name value
    /// and /Name value.
    /// </summary>
    public static string? FindUnknown(IEnumerable<string> args)
    {
        var rest = new Queue<string>(args.Where(argument => argument is not ("--no-samples" or "--health" or "--")));
        while (rest.TryDequeue(out var argument))
        {
            if (argument.Length == 0 || argument.Contains('=', StringComparison.Ordinal))
                continue;
            if (argument is not (['-', '-', ..] or ['/', ..]) || !rest.TryDequeue(out _))
                return argument;
        }
        return null;
    }
}
