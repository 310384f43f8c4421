// The administration section: `#admin/TAB?FILTERS`.

import {useEffect, type ComponentType} from 'react';

import {href, navigate} from '../common/address';
import {tr} from '../common/labels';
import {useReply} from '../common/queries';
import type {SectionProps} from '../common/screen';
import {EmptyPanel, PageHeader, Tabs} from '../design/layout';
import {AuditTab} from './audit';
import {DirectoryTab} from './directory';
import {ExpiriesTab} from './expiries';
import {FeedsTab} from './feeds';
import {KeysTab} from './keys';
import type {TabProps} from './parts';
import {currentTab, mayOpen, tabNames, type TabName} from './rules';
import {TablesTab} from './tables';
import './admin.css';
import './labels';

const tabs: Record<TabName, ComponentType<TabProps>> = {
  keys: KeysTab,
  feeds: FeedsTab,
  audit: AuditTab,
  directory: DirectoryTab,
  tables: TablesTab,
  expiries: ExpiriesTab,
};

export function Administration(props: SectionProps) {
  const {me, link, address} = props;
  const tab = currentTab(address.item, me.roles);
  const [directory] = useReply(link, 'directory', (event) => event.kind === 'DirectoryApplied');
  useEffect(() => {
    if (address.item !== tab) navigate(href('admin', tab, address.query), true);
  }, [address, tab]);
  const Tab = tabs[tab];
  return (
    <div className="admin">
      <PageHeader title={tr('section_admin')} />
      <Tabs
        label={tr('section_admin')}
        tabs={tabNames
          .filter((name) => mayOpen(name, me.roles))
          .map((name) => ({
            label: tr(`admin_tab_${name}`),
            isCurrent: name === tab,
            href: href('admin', name),
          }))}
      />
      {mayOpen(tab, me.roles) ? (
        <Tab {...props} directory={directory} />
      ) : (
        <EmptyPanel icon="key" title={tr(`admin_only_${tab}`)} hint={tr(`admin_how_${tab}`)} />
      )}
    </div>
  );
}
