using Broadsheet.Commands;

return await ToolCommands.RunAsync(args);
