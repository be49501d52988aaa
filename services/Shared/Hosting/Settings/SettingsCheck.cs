using System.Collections;
using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Reflection;
using Broadsheet.Hosting.Backup;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Hosting.Settings;

/// <summary>
/// Checks every setting before the process starts. Each error is a sentence with the setting as it was written, its
/// value, and the values that are allowed. Settings that nothing reads are logged as warnings.
/// </summary>
internal static partial class SettingsCheck
{
    /// <exception cref="StartException">Some settings are invalid. The message has a sentence for each.</exception>
    public static void Run(IHostApplicationBuilder builder)
    {
        var sections = builder.Services.Select(service => service.ImplementationInstance).OfType<SettingsSection>();
        if (
            sections
                .SelectMany(section => FindProblems(builder.Configuration, section))
                .Concat(FindInvalidLogLevels(builder.Configuration))
                .ToList() is
            { Count: > 0 } problems
        )
            throw new StartException(string.Join(Environment.NewLine, problems));
    }

    /// <summary>Logs a warning for each setting in our sections that nothing reads.</summary>
    public static void WarnOfUnknown(IServiceProvider services)
    {
        var configuration = services.GetRequiredService<IConfiguration>();
        var logger = services.GetRequiredService<ILoggerFactory>().CreateLogger(typeof(SettingsCheck));
        var sections = services.GetServices<SettingsSection>().ToList();
        foreach (
            var unknown in sections
                .SelectMany(section => FindUnknown(configuration.GetSection(section.Name), section.Type))
                .Except(ServiceOptions.Names.Select(name => $"Services:{name}"), StringComparer.OrdinalIgnoreCase)
                .Concat(FindInMisspeltSections(configuration, sections.Select(section => section.Name)))
        )
            Log.Unknown(logger, SettingName.Format(configuration, unknown));
    }

    /// <summary>
    /// Returns the keys on the command line whose section is nearly one of this process. A section that is unlike all
    /// may be another service's.
    /// </summary>
    internal static IEnumerable<string> FindInMisspeltSections(IConfiguration configuration, IEnumerable<string> names)
    {
        string[] known = [.. names, "ConnectionStrings", "Logging", "Kestrel"];
        return configuration
            .GetChildren()
            .Where(section => !known.Contains(section.Key, StringComparer.OrdinalIgnoreCase))
            .Where(section => OptionSpelling.FindNearest(section.Key, known) is not null)
            .SelectMany(section => section.GetChildren())
            .SelectMany(setting => setting.AsEnumerable())
            .Select(setting => setting.Key)
            .Where(key => SettingName.Format(configuration, key).StartsWith("--", StringComparison.Ordinal));
    }

    /// <summary>Returns a sentence for each value of a section that cannot be read or is not allowed.</summary>
    internal static IReadOnlyList<string> FindProblems(IConfiguration configuration, SettingsSection section)
    {
        var unreadable = FindUnreadable(configuration.GetSection(section.Name), section.Type, null).ToList();
        if (unreadable.Count > 0)
            return
            [
                .. unreadable.Select(found =>
                    FormatProblem(
                        configuration,
                        found.Key,
                        found.Value,
                        SettingExpectation.Describe(found.Type, found.Property)
                    )
                ),
            ];
        var bound = configuration.GetSection(section.Name).Get(section.Type) ?? Activator.CreateInstance(section.Type)!;
        return [.. FindInvalid(configuration, section.Name, bound)];
    }

    // Finds values that cannot be converted to the type of their setting.
    private static IEnumerable<(string Key, string Value, Type Type, PropertyInfo? Property)> FindUnreadable(
        IConfigurationSection section,
        Type type,
        PropertyInfo? property
    )
    {
        if (IsSimple(type))
            return section.Value is { } value && !IsReadable(value, type)
                ? [(section.Path, value, type, property)]
                : [];
        if (GetItemType(type) is { } item)
            return section.GetChildren().SelectMany(child => FindUnreadable(child, item, property));
        return GetProperties(type)
            .SelectMany(setting => FindUnreadable(section.GetSection(setting.Name), setting.PropertyType, setting));
    }

    private static List<string> FindInvalid(IConfiguration configuration, string path, object options)
    {
        var problems = FindBrokenRules(configuration, path, options).ToList();
        // Validate compares several settings, so each must be valid by itself first.
        if (problems.Count == 0 && options is IValidatableObject validatable)
            problems.AddRange(
                validatable.Validate(new ValidationContext(options)).Select(result => result.ErrorMessage!)
            );
        return problems;
    }

    private static IEnumerable<string> FindBrokenRules(IConfiguration configuration, string path, object options)
    {
        foreach (var setting in GetProperties(options.GetType()))
        {
            var (key, value) = ($"{path}:{setting.Name}", setting.GetValue(options));
            foreach (var attribute in setting.GetCustomAttributes<ValidationAttribute>())
                if (attribute is NetworksAttribute)
                {
                    foreach (
                        var network in configuration
                            .GetSection(key)
                            .GetChildren()
                            .Where(child => !NetworksAttribute.IsNetwork(child.Value))
                    )
                        yield return FormatProblem(
                            configuration,
                            network.Path,
                            network.Value,
                            "it must be a network like 10.20.0.0/16."
                        );
                }
                else if (
                    !attribute.IsValid(value)
                    || (attribute is UrlAttribute && value is string address && !IsWebAddress(address))
                )
                    yield return FormatProblem(
                        configuration,
                        key,
                        configuration[key] ?? Convert.ToString(value, CultureInfo.InvariantCulture),
                        SettingExpectation.Describe(setting.PropertyType, setting, attribute)
                    );
            if (value is not null && !IsSimple(setting.PropertyType) && GetItemType(setting.PropertyType) is null)
                foreach (var problem in FindInvalid(configuration, key, value))
                    yield return problem;
        }
    }

    // Checks Logging:LogLevel and Logging:Console:LogLevel, which the framework reads.
    private static IEnumerable<string> FindInvalidLogLevels(IConfiguration configuration) =>
        configuration
            .GetSection("Logging")
            .AsEnumerable()
            .Where(setting =>
                setting.Value is { } value
                && setting.Key.Contains("LogLevel:", StringComparison.OrdinalIgnoreCase)
                && !Enum.TryParse<LogLevel>(value, ignoreCase: true, out _)
            )
            .Select(setting =>
                FormatProblem(
                    configuration,
                    setting.Key,
                    setting.Value,
                    $"it must be one of {string.Join(", ", Enum.GetNames<LogLevel>())}."
                )
            );

    /// <summary>Returns the keys in a section that have no property in the class of options.</summary>
    internal static IEnumerable<string> FindUnknown(IConfigurationSection section, Type type)
    {
        if (IsSimple(type) || GetItemType(type) is not null)
            yield break;
        var settings = GetProperties(type).ToDictionary(setting => setting.Name, StringComparer.OrdinalIgnoreCase);
        foreach (var child in section.GetChildren())
            if (!settings.TryGetValue(child.Key, out var setting))
                yield return child.Path;
            else
                foreach (var unknown in FindUnknown(child, setting.PropertyType))
                    yield return unknown;
    }

    /// <summary>Returns the properties of a class of options that can be configured.</summary>
    internal static IEnumerable<PropertyInfo> GetProperties(Type type) =>
        type.GetProperties(BindingFlags.Public | BindingFlags.Instance)
            .Where(property =>
                property.GetIndexParameters().Length == 0
                && (property.SetMethod is { IsPublic: true } || GetItemType(property.PropertyType) is not null)
            );

    internal static bool IsSimple(Type type) =>
        type == typeof(string)
        || type.IsPrimitive
        || type.IsEnum
        || type == typeof(TimeSpan)
        || Nullable.GetUnderlyingType(type) is not null;

    // Returns the item type of an array or list, or the value type of a dictionary. Null for other types.
    internal static Type? GetItemType(Type type) =>
        type.IsArray ? type.GetElementType()
        : type.IsGenericType && typeof(IEnumerable).IsAssignableFrom(type) ? type.GetGenericArguments()[^1]
        : null;

    internal static bool IsReadable(string value, Type type)
    {
        if (type == typeof(string) || (value.Length == 0 && Nullable.GetUnderlyingType(type) is not null))
            return true;
        try
        {
            return TypeDescriptor.GetConverter(type).ConvertFromInvariantString(value) is not null;
        }
        catch (Exception exception)
            when (exception is FormatException or ArgumentException or OverflowException or NotSupportedException)
        {
            return false;
        }
    }

    private static bool IsWebAddress(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var address)
        && address.Scheme is "http" or "https"
        && address.Host.Length > 0;

    // The value of a secret is never printed.
    private static string FormatProblem(IConfiguration configuration, string key, string? value, string expectation) =>
        SettingName.IsSecret(key)
            ? $"{SettingName.Format(configuration, key)} is not usable: {expectation}"
            : $"{SettingName.Format(configuration, key)} is “{value}”: {expectation}";

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "{Setting} is not a setting of this process and has no effect. Check its spelling"
        )]
        public static partial void Unknown(ILogger logger, string setting);
    }
}
