using Broadsheet.Hosting.Settings;

namespace Broadsheet.Hosting;

/// <summary>The output of every process for <c>--help</c>, <c>--version</c> and a wrong command line.</summary>
public static class CommandHelp
{
    /// <summary>The options and settings that every program has.</summary>
    public const string CommonHelp = """

          --version       print the version
          --health[=ready|live|startup]   check the process that runs with these settings; exit code 0 if healthy

        Settings are read from the environment, or from --Section:Name=value. The site lists all at /newsroom/help/settings:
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
    /// Answers a command line that must not start the server: a wrong one, or one that asks for the help, the version
    /// or the health. Returns the exit code, or null if the program should go on.
    /// </summary>
    /// <param name="arguments">The command line.</param>
    /// <param name="about">The help of the program, without the common settings.</param>
    /// <param name="commands">The commands that the program runs itself.</param>
    public static int? Answer(ServerArguments arguments, string about, params IReadOnlyList<string> commands)
    {
        if (arguments.FindError(commands) is { } error)
            return Reject($"{error} See --help. Commands such as status and backup belong to the program broadsheet.");
        return PrintIfRequested(arguments, about) ? 0 : HealthProbe.RunIfRequested([.. arguments.Settings]);
    }

    /// <summary>
    /// Prints the version, or <paramref name="about"/> and the common settings, if the arguments ask for it. Returns
    /// whether it printed anything; then the caller should end.
    /// </summary>
    public static bool PrintIfRequested(ServerArguments arguments, string about)
    {
        if (arguments.AsksForVersion)
            Console.WriteLine($"Broadsheet {ProductVersion.Current}");
        else if (arguments.AsksForHelp)
            Console.WriteLine(about + CommonHelp);
        else
            return false;
        return true;
    }

    /// <summary>Prints what is wrong with a command line, and returns the exit code.</summary>
    public static int Reject(string error)
    {
        Console.Error.WriteLine(error);
        return 2;
    }
}
